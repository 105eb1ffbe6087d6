// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import java.util.Map;

/**
 * A queue or topic as an administered object of the adapter.
 *
 * @param type {@code Queue} or {@code Topic}
 */
public record DestinationPlan(String jndiName, String type, Map<String, String> properties,
                              Map<String, Placeholder> variables) {
}
