// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.common.property.Spelling;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.beans.Introspector;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * WildFly saves a property of any name on an object of the adapter. When it next starts the adapter, it gives up at the
 * first that has no setter, and no code of the adapter can prevent that.
 */
final class PropertySetters {
    private PropertySetters() { }

    /** Refuses an object that would keep the adapter from starting. The way back would keep its property too. */
    static void require(ServerObject object) throws RefusedException {
        Resource resource = switch (object.kind()) {
            case PORT, DESTINATION -> Resources.adminObject(object, "");
            case FACTORY -> Resources.factory(object, "", Map.of());
            default -> new Resource("", Map.of());
        };
        if (resource.properties().isEmpty()) {
            return;
        }
        List<String> known = of(resource.attributes().get("class-name"));
        for (String name : resource.properties().keySet()) {
            if (!known.contains(Introspector.decapitalize(name))) {
                throw new RefusedException("On the server, " + object.name() + " has the unknown property " + name
                        + Spelling.hint(name, known) + ", with which WildFly cannot start the adapter. Remove it "
                        + "there, or add --reset " + object.properties().getOrDefault(ServerObject.PORT_NAME,
                        object.name()) + ". Nothing was changed.");
            }
        }
    }

    private static List<String> of(String className) throws RefusedException {
        try {
            return Stream.of(Class.forName(className, false, PropertySetters.class.getClassLoader()).getMethods())
                    .filter(method -> method.getName().startsWith("set") && method.getParameterCount() == 1)
                    .map(method -> Introspector.decapitalize(method.getName().substring("set".length()))).toList();
        } catch (ClassNotFoundException unknown) {
            throw new RefusedException("An object of the adapter has the unknown class " + className + ". Remove it.");
        }
    }
}
