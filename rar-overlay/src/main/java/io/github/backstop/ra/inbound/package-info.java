// SPDX-License-Identifier: Apache-2.0
/**
 * What the three consumers on IBM MQ share: the delivery loop, its sessions, and the handling of poison messages. The
 * consumers are in {@code asf}, {@code consumer} and {@code nonasf}.
 */
package io.github.backstop.ra.inbound;
