// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.migration.cell.BeanBinding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A listener port as Backstop is to have it.
 *
 * @param settings   of the administered object
 * @param activation of the activation specification: what the administered object does not have
 * @param beans      that are bound to it, and whose names are known
 * @param jndiName   of the administered object, without a server's prefix
 * @param lookups    properties of the administered object that are JNDI names, without a server's prefix
 */
public record PortPlan(String name, Map<String, String> settings, Map<String, String> activation,
                       List<BeanBinding> beans, String jndiName, String description, Map<String, String> lookups) {
    static final String FACTORY = "connectionFactoryLookup";
    static final String DESTINATION = "destinationLookup";

    /** A port that names its queue and queue manager in the activation specification alone. */
    public PortPlan(String name, Map<String, String> settings, Map<String, String> activation,
                    List<BeanBinding> beans) {
        this(name, settings, activation, beans, jndiNameOf(name), "", Map.of());
    }

    static String jndiNameOf(String name) {
        return "lp/" + UniqueNames.plain(name);
    }

    /** All properties of the administered object, with JNDI names as the server spells them. */
    public Map<String, String> administered(UnaryOperator<String> jndi) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        lookups.forEach((property, target) -> all.put(property, jndi.apply(target)));
        if (!description.isEmpty()) {
            all.put("description", description);
        }
        return all;
    }

    /** What goes into a bean's descriptor. The address stays out if a factory has it, so that it is in one place. */
    public Map<String, String> binding(UnaryOperator<String> jndi) {
        Map<String, String> binding = new LinkedHashMap<>(activation);
        if (lookups.containsKey(FACTORY)) {
            binding.keySet().removeAll(Connections.ADDRESS);
        }
        binding.put("listenerPortJndi", jndi.apply(jndiName));
        return binding;
    }
}
