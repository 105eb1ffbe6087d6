// SPDX-License-Identifier: Apache-2.0
/** The console's log lines. */
package io.github.backstop.console.log;
