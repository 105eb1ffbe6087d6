// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Reads administered objects as WildFly has saved them. The objects in JNDI keep their values until a reload.
 * Thread safe.
 */
public final class WildFlyAdminObjects {
    private static final String ALL = "jboss.as:subsystem=resource-adapters,resource-adapter=*,admin-objects=*";
    private static final String PROPERTY = "config-properties";

    /** @param properties with expressions resolved, under their names as the administrator spelt them */
    public record Saved(String className, Map<String, String> properties) { }

    private final MBeanServer jmx;
    /** By JNDI name. A search asks every object for its name, which is too slow for each reading of each port. */
    private volatile Map<String, ObjectName> lastSearch = Map.of();

    public WildFlyAdminObjects(MBeanServer jmx) {
        this.jmx = jmx;
    }

    /**
     * Returns empty if the model has no enabled object of that name. It shows none while the server boots, without the
     * jmx subsystem, or if an archive defines the object.
     *
     * @throws IllegalStateException if the object is there, but a value cannot be read
     */
    public Optional<Saved> find(String jndiName) {
        ObjectName object;
        String className;
        try {
            object = locate(relative(jndiName));
            if (object == null) {
                return Optional.empty();
            }
            className = text(object, "className");
        } catch (JMException | JMRuntimeException | IllegalStateException notShown) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Saved(className, properties(object)));
        } catch (JMException | JMRuntimeException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    private ObjectName locate(String name) throws JMException {
        ObjectName known = lastSearch.get(name);
        if (known != null && name.equals(boundName(known))) {
            return known;
        }
        Map<String, ObjectName> found = new HashMap<>();
        for (ObjectName object : jmx.queryNames(new ObjectName(ALL), null)) {
            found.put(boundName(object), object);
        }
        found.remove("");
        lastSearch = found;
        return found.get(name);
    }

    /** Returns an empty string for an object that is disabled, or has been removed. */
    private String boundName(ObjectName object) throws JMException {
        try {
            return text(object, "enabled").equals("false") ? "" : relative(text(object, "jndiName"));
        } catch (InstanceNotFoundException removed) {
            return "";
        }
    }

    private Map<String, String> properties(ObjectName object) throws JMException {
        Map<String, String> properties = new HashMap<>();
        for (ObjectName property : jmx.queryNames(new ObjectName(object + "," + PROPERTY + "=*"), null)) {
            properties.put(property.getKeyProperty(PROPERTY), text(property, "value"));
        }
        return properties;
    }

    private static String relative(String jndiName) {
        return jndiName.strip().replaceFirst("^java:/?", "");
    }

    private String text(ObjectName name, String attribute) throws JMException {
        return Objects.toString(jmx.getAttribute(name, attribute), "");
    }
}
