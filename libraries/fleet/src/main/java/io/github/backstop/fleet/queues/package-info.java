// SPDX-License-Identifier: Apache-2.0
/** Reaches the ports' queues through JMX. The MXBean interfaces here mirror the adapter's by their open types. */
package io.github.backstop.fleet.queues;
