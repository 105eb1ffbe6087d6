// SPDX-License-Identifier: Apache-2.0
/** The adapter's log lines, threads, ids and class loaders. */
package io.github.backstop.ra.support;
