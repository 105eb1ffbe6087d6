// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: how a bean's sends use its delivery's session, and which producers stay open. */
package io.github.backstop.ra.sending;
