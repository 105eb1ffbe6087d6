// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.rules.AdapterVerdict;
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
    public static final String FACTORY = "connectionFactoryLookup";
    public static final String DESTINATION = "destinationLookup";

    public static String jndiNameOf(String name) {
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
            binding.keySet().removeAll(PoolPlan.ADDRESS);
        }
        binding.put("listenerPortJndi", jndi.apply(jndiName));
        return binding;
    }

    /** Also overrides what the bean says about its destination: in WebSphere the port or the binding decides. */
    public Map<String, String> binding(BeanBinding bean, TargetServer server, UnaryOperator<String> jndi) {
        Map<String, String> binding = binding(jndi);
        Map<String, String> declared = bean.declared();
        String property = binding.containsKey("topicName") ? "topicName" : "queueName";
        if (declared.containsKey("destinationType")) {
            binding.putIfAbsent("destinationType", "jakarta.jms.Queue");
        }
        if (declared.containsKey("useJNDI")) {
            binding.put("useJNDI", "false");
        }
        // Servers have a specification validated before the port is read. A lookup defers that part.
        if (lookups.containsKey(FACTORY) && !AdapterVerdict.ofConnection(declared).isEmpty()) {
            binding.put(FACTORY, jndi.apply(lookups.get(FACTORY)));
        }
        if (server == TargetServer.LIBERTY) {
            if (declared.containsKey("destination") && lookups.containsKey(DESTINATION)) {
                binding.remove(property); // the binding file overrides the bean here
            }
            return binding;
        }
        if (declared.containsKey("destination") && binding.containsKey(property)) {
            binding.put("destination", binding.get(property));
        } else if (declared.containsKey("destination") && lookups.containsKey(DESTINATION)) {
            binding.put(DESTINATION, jndi.apply(lookups.get(DESTINATION)));
        }
        bean.properties().forEach((name, value) -> {
            if (declared.getOrDefault(name, "").contains("${") && AdapterVerdict.restricts(name)) {
                binding.putIfAbsent(name, value); // only the old server could expand the bean's expression
            }
        });
        return binding;
    }
}
