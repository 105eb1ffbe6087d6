// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.LibertySetup.FACTORY_CLASS;
import static io.github.backstop.platform.LibertySetup.PROPERTIES;

import java.util.List;
import java.util.Map;

/**
 * An administered object of any adapter in Liberty's configuration, which may be a destination or a connection factory.
 *
 * @param properties the names of those that have a value, with some that Liberty has added
 */
public record LibertyObject(String name, String className, List<String> properties) {
    private static final String OBJECT_CLASS = PROPERTIES + "adminobject-class";

    /**
     * @param ofServer any class of one of Liberty's bundles
     * @throws IllegalStateException if this version of Liberty cannot be read
     */
    public static List<LibertyObject> all(Class<?> ofServer) {
        try {
            return LibertySetup.configurations(ofServer, "(|(" + OBJECT_CLASS + "=*)(" + FACTORY_CLASS + "=*))")
                    .stream().map(LibertyObject::of).distinct().toList();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    /** Liberty's own names have a dot or a hyphen, and it drops every such name without a message. */
    public static boolean mayBeLibertys(String property) {
        return property.contains(".") || property.contains("-");
    }

    private static LibertyObject of(Map<String, String> element) {
        List<String> properties = element.keySet().stream()
                .filter(key -> key.startsWith(PROPERTIES) && !element.get(key).isBlank())
                .map(key -> key.substring(PROPERTIES.length())).toList();
        return new LibertyObject(element.getOrDefault("jndiName", element.get("id")),
                element.getOrDefault(OBJECT_CLASS, element.get(FACTORY_CLASS)), properties);
    }
}
