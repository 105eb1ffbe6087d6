// SPDX-License-Identifier: Apache-2.0
/** Sockets, TLS and conversations of the channels. */
package io.github.backstop.qmgr.net;
