// SPDX-License-Identifier: Apache-2.0
/** Answers {@code backstop check} for a port and its server. */
package io.github.backstop.ra.check;
