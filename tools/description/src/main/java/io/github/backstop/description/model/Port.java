// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.List;
import java.util.Map;

/**
 * A listener port.
 *
 * @param jndiName        of its administered object
 * @param properties      of that object, except {@code listenerPort}
 * @param activation      activation properties for each of its beans
 * @param activationSpecs the ids of Liberty's specifications, for beans of applications that are not described
 */
public record Port(String name, String jndiName, Map<String, String> properties, Map<String, String> activation,
                   List<String> activationSpecs) {
    public Port {
        jndiName = jndiName.isEmpty() ? DefaultNames.ofPort(name) : jndiName;
        properties = Ordered.copy(properties);
        activation = Ordered.copy(activation);
        activationSpecs = List.copyOf(activationSpecs);
    }

    public String connectionFactoryLookup() {
        return properties.getOrDefault("connectionFactoryLookup", "");
    }

    public String destinationLookup() {
        return properties.getOrDefault("destinationLookup", "");
    }
}
