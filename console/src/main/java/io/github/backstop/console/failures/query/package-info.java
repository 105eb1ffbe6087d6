// SPDX-License-Identifier: Apache-2.0
/** Answers questions about failed messages from the index, and reads the queues where the index cannot. */
package io.github.backstop.console.failures.query;
