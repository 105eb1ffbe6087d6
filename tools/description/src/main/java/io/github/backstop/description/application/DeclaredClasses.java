// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.w3c.dom.Element;

/**
 * The classes that a server loads while it deploys an application. It reflects on each bean, interceptor, servlet,
 * filter and listener, which loads their supertypes and the types of all their members.
 */
final class DeclaredClasses {
    private static final String IN_DESCRIPTOR = "(ejb|interceptor|servlet|filter|listener)-class"
            + "|(local-)?home|(business-)?(local|remote)";

    private record Component(String module, String className) { }

    private final Map<Component, Path> files = new LinkedHashMap<>();
    private final Set<String> beanClasses = new HashSet<>();
    private final Map<Component, Set<String>> needed = new LinkedHashMap<>();

    void add(String module, ClassOutline type) {
        files.put(new Component(module, type.name()), type.file());
    }

    void add(String module, Path file, Element descriptor) {
        XmlDocuments.descendants(descriptor, "ejb-class").forEach(one -> beanClasses.add(one.getTextContent().strip()));
        XmlDocuments.descendants(descriptor, IN_DESCRIPTOR).stream().map(one -> one.getTextContent().strip())
                .filter(name -> !name.isEmpty()).forEach(name -> files.putIfAbsent(new Component(module, name), file));
    }

    /** Call it when the index has all classes. */
    void resolve(ClassIndex index) {
        for (Component component : files.keySet()) {
            List<String> names = new ArrayList<>(List.of(component.className()));
            index.withSupertypes(component.module(), names).forEach(name ->
                    index.find(component.module(), name).ifPresent(type -> names.addAll(type.memberTypes())));
            needed.put(component, new TreeSet<>(index.withSupertypes(component.module(), names)));
        }
    }

    /** @param lacking returns the servers on which a class of that name cannot be loaded */
    List<Change> missing(Function<String, Set<TargetServer>> lacking) {
        List<Change> changes = new ArrayList<>();
        needed.forEach((component, names) -> names.stream()
                .collect(Collectors.groupingBy(lacking, LinkedHashMap::new, Collectors.toList()))
                .forEach((servers, absent) -> changes.add(missing(component, servers, absent))));
        changes.removeIf(change -> change.servers().isEmpty());
        return changes;
    }

    /** A library of the server can have any class but a bean's own. */
    private Change missing(Component component, Set<TargetServer> servers, List<String> absent) {
        boolean own = absent.contains(component.className());
        Change change = new Change(servers, files.get(component), ClassFile.oneLine("needs " + absent
                + (own ? "" : " to deploy " + component.className()) + ", and neither the archive nor the new server "
                + "has that. Add the library, or change the declaration"));
        return own && beanClasses.contains(component.className()) ? change : change.onServer();
    }
}
