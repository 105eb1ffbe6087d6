// SPDX-License-Identifier: Apache-2.0
/** Reads and commands a server's ports through JMX. */
package io.github.backstop.fleet.ports;
