// SPDX-License-Identifier: Apache-2.0
/** The structures of IBM's client protocol, as bytes. */
package io.github.backstop.qmgr.wire;
