// SPDX-License-Identifier: Apache-2.0
/** How a bean's sends use its delivery's session, and which producers stay open. */
package io.github.backstop.ra.sending;
