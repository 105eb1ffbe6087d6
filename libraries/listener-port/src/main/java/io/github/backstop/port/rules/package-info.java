// SPDX-License-Identifier: Apache-2.0
/** What keeps a port from starting, for the adapter and for every tool. */
package io.github.backstop.port.rules;
