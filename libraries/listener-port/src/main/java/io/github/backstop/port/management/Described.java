// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/** A message's exact name, and its fields. */
public record Described(String name, Descriptor descriptor) {
}
