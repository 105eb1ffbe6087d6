// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.ofKind;
import static io.github.backstop.platform.PayaraBeans.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads the names of the properties that Payara's configuration gives to adapters and their objects. */
public final class PayaraConnectors {

    public enum Kind { ADAPTER, POOL, OBJECT }

    /**
     * @param className of an administered object; otherwise empty
     * @param hasValue  reads one of the properties, for which Payara may have to decrypt an alias
     */
    public record Resource(Kind kind, String adapter, String name, String className, List<String> properties,
            Predicate<String> hasValue) { }

    private PayaraConnectors() { }

    /** @throws IllegalStateException if this version of Payara cannot be read */
    public static List<Resource> read() {
        List<?> resources = resources();
        List<Resource> found = new ArrayList<>();
        ofKind(resources, "ResourceAdapterConfig").forEach(config -> found.add(resource(Kind.ADAPTER,
                text(config, "ResourceAdapterName"), text(config, "ResourceAdapterName"), "", config)));
        ofKind(resources, "ConnectorConnectionPool").forEach(pool -> found.add(resource(Kind.POOL,
                text(pool, "ResourceAdapterName"), text(pool, "Name"), "", pool)));
        found.addAll(objects(resources, any -> true));
        return found;
    }

    /** As {@link #read}, but only the administered objects with these JNDI names. */
    public static List<Resource> objects(Predicate<String> names) {
        return objects(resources(), names);
    }

    private static List<Resource> objects(List<?> resources, Predicate<String> names) {
        return ofKind(resources, "AdminObjectResource").filter(object -> names.test(text(object, "JndiName")))
                .map(object -> resource(Kind.OBJECT, text(object, "ResAdapter"), text(object, "JndiName"),
                        text(object, text(object, "ClassName").isEmpty() ? "ResType" : "ClassName"), object)).toList();
    }

    private static List<?> resources() {
        try {
            return PayaraSetup.resources();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    private static Resource resource(Kind kind, String adapter, String name, String className, Object bean) {
        PayaraProperties properties = new PayaraProperties(bean);
        return new Resource(kind, adapter, name, className, properties.names(),
                property -> !properties.value(property).isBlank());
    }
}
