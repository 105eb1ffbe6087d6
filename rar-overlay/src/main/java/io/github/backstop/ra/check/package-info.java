// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. Answers {@code backstop check} for a port. */
package io.github.backstop.ra.check;
