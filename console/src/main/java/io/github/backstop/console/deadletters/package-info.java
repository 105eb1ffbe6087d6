// SPDX-License-Identifier: Apache-2.0
/** Reaches the dead-letter queue, its redrives and other work on a whole queue. */
package io.github.backstop.console.deadletters;
