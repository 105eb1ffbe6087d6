// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.PropertyDefinition;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;

/**
 * Values as the administrator wrote them. Every bean property is a String, so that a wrong value reaches our own check
 * and is refused with property, value and range, instead of failing in a server's conversion; and a value that was
 * given can be told from a default.
 */
public abstract class PropertyBean implements Serializable {
    private static final long serialVersionUID = 1L;

    // set by the server before it uses the bean
    private final TreeMap<String, String> given = new TreeMap<>();

    // values set under another spelling, by the property's real name; null until there is one
    private TreeMap<String, String> aliased;

    // values that win over both spellings, as servers never copy them from the adapter; null until there is one
    private TreeMap<String, String> preferred;

    protected PropertyBean() { }

    protected final void prefer(PropertyDefinition<?> property, String value) {
        if (preferred == null) {
            preferred = new TreeMap<>();
        }
        preferred.compute(property.name(), (key, old) -> value == null || value.isBlank() ? null : value);
    }

    protected final void set(PropertyDefinition<?> property, String value) {
        write(property.name(), value);
    }

    /** Null if nobody gave a value. */
    protected final String get(PropertyDefinition<?> property) {
        return read(property.name());
    }

    final void write(String name, String value) {
        given.compute(name, (key, old) -> value == null || value.isBlank() ? null : value);
    }

    final void writeAlias(String name, String value) {
        if (aliased == null) {
            aliased = new TreeMap<>();
        }
        aliased.compute(name, (key, old) -> value == null || value.isBlank() ? null : value);
    }

    /** Servers copy the adapter's values to its beans. Such a copy must not hide a value in the other spelling. */
    final String read(String name) {
        if (preferred != null && preferred.containsKey(name)) {
            return preferred.get(name);
        }
        String value = given.get(name);
        String alias = aliased == null ? null : aliased.get(name);
        return alias != null && (value == null || value.equals(adapterValue(name))) ? alias : value;
    }

    private String adapterValue(String name) {
        return this instanceof ResourceAdapterAssociation bean
                && bean.getResourceAdapter() instanceof PropertyBean adapter ? adapter.read(name) : null;
    }

    /** As if each had been set; names that are none are refused later, with the values that are not allowed. */
    public final void giveAll(Map<String, String> values) {
        given.putAll(values);
    }

    /** Name to value, of those that were given. Contains the password: not for logs. */
    public final Map<String, String> given() {
        Map<String, String> all = new TreeMap<>(given);
        if (aliased != null) {
            aliased.keySet().forEach(name -> all.put(name, read(name)));
        }
        if (preferred != null) {
            all.putAll(preferred);
        }
        all.replaceAll(IbmValues::translate);
        return Map.copyOf(all);
    }
}
