// SPDX-License-Identifier: Apache-2.0
/** A disposable index of the messages on backout and dead-letter queues. See console/README.md. */
package io.github.backstop.console.failures.index;
