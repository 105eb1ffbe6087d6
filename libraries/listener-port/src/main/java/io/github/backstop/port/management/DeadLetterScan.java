// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/**
 * What a redrive needs to know of a message on a dead-letter queue.
 *
 * @param matches     whether it has an MQDLH and matches the filter. If not, it has no destination.
 * @param destination empty if its header names no queue
 */
public record DeadLetterScan(String name, boolean matches, String destination, String destinationManager) {
}
