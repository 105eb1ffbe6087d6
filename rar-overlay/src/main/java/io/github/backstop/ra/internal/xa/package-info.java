// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: ends or reports the transaction branches that a server abandons. */
package io.github.backstop.ra.internal.xa;
