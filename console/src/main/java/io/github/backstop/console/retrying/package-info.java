// SPDX-License-Identifier: Apache-2.0
/** The messages that wait for a retry on a port's own queue. */
package io.github.backstop.console.retrying;
