// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** A message's exact name, and its fields. */
public record Described(String name, Descriptor descriptor) {
}
