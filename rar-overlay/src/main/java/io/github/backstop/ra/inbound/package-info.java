// SPDX-License-Identifier: Apache-2.0
/**
 * What the three consumers in {@code ra.consumer} share: the delivery loop, its sessions, and the handling of poison
 * messages.
 */
package io.github.backstop.ra.inbound;
