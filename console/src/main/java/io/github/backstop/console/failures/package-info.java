// SPDX-License-Identifier: Apache-2.0
/**
 * The messages on backout and dead-letter queues, as pages and the REST API see them.
 *
 * <p>The services throw {@code IllegalArgumentException} for bad input, {@code SecurityException} when a viewer asks
 * for what only operators may, {@code NoSuchElementException} for an unknown port, queue, message or job, and
 * {@code PortRefusedException} when the provider refuses. Each message is written for the user. Strings are never
 * null: an empty one means unknown, or not given.
 */
package io.github.backstop.console.failures;
