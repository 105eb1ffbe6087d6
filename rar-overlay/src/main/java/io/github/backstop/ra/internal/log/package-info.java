// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: keeps a repeated warning from filling the log. */
package io.github.backstop.ra.internal.log;
