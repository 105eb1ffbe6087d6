// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.rules.AdapterVerdict;
import java.util.HashMap;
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
 * @param ofBeans    the activation properties of each bean that has its own
 */
public record PortPlan(String name, Map<String, String> settings, Map<String, String> activation,
                       List<BeanBinding> beans, String jndiName, String description, Map<String, String> lookups,
                       Map<BeanBinding, Map<String, String>> ofBeans) {
    public static final String FACTORY = "connectionFactoryLookup";
    public static final String DESTINATION = "destinationLookup";

    /** A port whose beans all get the same activation properties. */
    public PortPlan(String name, Map<String, String> settings, Map<String, String> activation, List<BeanBinding> beans,
                    String jndiName, String description, Map<String, String> lookups) {
        this(name, settings, activation, beans, jndiName, description, lookups, Map.of());
    }

    public static Map<BeanBinding, PortPlan> byBean(List<PortPlan> ports) {
        Map<BeanBinding, PortPlan> byBean = new HashMap<>();
        ports.forEach(port -> port.beans().forEach(bean -> byBean.put(bean, port)));
        return byBean;
    }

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

    public Map<String, String> activation(BeanBinding bean) {
        return ofBeans.getOrDefault(bean, activation);
    }

    /** Returns whether the administered object says which queue or topic the port reads. */
    public boolean namesItsDestination() {
        return lookups.containsKey(DESTINATION) || settings.containsKey("queueName");
    }

    /** The address stays out if a factory has it, so that it is in one place. */
    private Map<String, String> binding(BeanBinding bean, UnaryOperator<String> jndi) {
        Map<String, String> binding = new LinkedHashMap<>(activation(bean));
        if (lookups.containsKey(FACTORY)) {
            binding.keySet().removeAll(PoolPlan.ADDRESS);
        }
        binding.put("listenerPortJndi", jndi.apply(jndiName));
        return binding;
    }

    /** Returns what goes into a bean's descriptor. It overrides the bean's destination, because the port decides. */
    public Map<String, String> binding(BeanBinding bean, TargetServer server, UnaryOperator<String> jndi) {
        Map<String, String> binding = binding(bean, jndi);
        Map<String, String> declared = bean.declared();
        String property = binding.containsKey("topicName") ? "topicName" : "queueName";
        boolean decides = namesItsDestination() || binding.containsKey(property);
        if (decides && declared.containsKey("destinationType")) {
            binding.putIfAbsent("destinationType", "jakarta.jms.Queue");
        }
        if (decides && declared.containsKey("useJNDI")) {
            binding.put("useJNDI", "false");
        }
        // Servers have a specification validated before the port is read. A lookup defers that part.
        if (lookups.containsKey(FACTORY) && !declared.isEmpty() && !AdapterVerdict.ofConnection(declared).isEmpty()) {
            binding.put(FACTORY, jndi.apply(lookups.get(FACTORY)));
        }
        if (server == TargetServer.LIBERTY) {
            if (declared.containsKey("destination") && lookups.containsKey(DESTINATION)) {
                binding.remove(property); // the binding file overrides the bean here
            }
            return binding;
        }
        if (declared.containsKey("destination") && lookups.containsKey(DESTINATION)) {
            binding.put(DESTINATION, jndi.apply(lookups.get(DESTINATION)));
        } else if (declared.containsKey("destination") && binding.containsKey(property)) {
            binding.put("destination", binding.get(property));
        }
        if (namesItsDestination() && !declared.containsKey(property)) {
            binding.remove(property); // or another queue would need another archive
        }
        bean.properties().forEach((name, value) -> {
            if (declared.getOrDefault(name, "").contains("${") && AdapterVerdict.restricts(name)) {
                binding.putIfAbsent(name, value); // only the old server could expand the bean's expression
            }
        });
        return binding;
    }
}
