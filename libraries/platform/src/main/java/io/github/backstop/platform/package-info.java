// SPDX-License-Identifier: Apache-2.0
/**
 * The private names of servers, providers and IBM's client on which Backstop depends, and the code that uses them. A
 * patch can change such a name, so {@link io.github.backstop.platform.PrivateName} lists them, and they
 * are checked at start. The adapter, the interceptor, the console and the commands share it, so it takes Jakarta's
 * objects as plain objects. Internal: it may change freely.
 */
package io.github.backstop.platform;
