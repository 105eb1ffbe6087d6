// SPDX-License-Identifier: Apache-2.0
/**
 * The code that depends on private names of servers, providers and IBM's client. A patch can change such a name, so
 * {@link io.github.backstop.ra.internal.platform.PrivateName} lists them, and they are checked at start. Internal: it
 * may change freely.
 */
package io.github.backstop.ra.internal.platform;
