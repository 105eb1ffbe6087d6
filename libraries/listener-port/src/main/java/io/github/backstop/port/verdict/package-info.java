// SPDX-License-Identifier: Apache-2.0
/**
 * The decision after a failure: stop, retry or move. Maximum retries, BOTHRESH, {@code retryFor} and the order of a
 * poison message's places are all here, as functions without I/O.
 */
package io.github.backstop.port.verdict;
