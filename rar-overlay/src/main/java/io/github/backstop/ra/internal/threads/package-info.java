// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: how ports wait without a thread of the server, which all applications share. */
package io.github.backstop.ra.internal.threads;
