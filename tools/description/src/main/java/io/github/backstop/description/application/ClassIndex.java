// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.description.application.ClassOutline.Body;
import io.github.backstop.description.application.ClassOutline.Call;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The classes of an application. A module sees its own before those of the other modules and the libraries. */
final class ClassIndex {
    /** By class name, then by the path of the nested archive. */
    private final Map<String, Map<String, ClassOutline>> classes = new HashMap<>();

    void add(String prefix, ClassOutline type) {
        classes.computeIfAbsent(type.name(), key -> new LinkedHashMap<>(2)).putIfAbsent(prefix, type);
    }

    Optional<ClassOutline> find(String module, String name) {
        Map<String, ClassOutline> copies = classes.getOrDefault(name, Map.of());
        return Optional.ofNullable(copies.get(module)).or(() -> copies.values().stream().findFirst());
    }

    /** Returns a class and its superclasses, as far as the application has them. */
    List<ClassOutline> hierarchy(String module, String name) {
        List<ClassOutline> hierarchy = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Optional<ClassOutline> next = find(module, name);
        while (next.isPresent() && seen.add(next.get().name())) {
            hierarchy.add(next.get());
            next = find(module, next.get().superclass());
        }
        return hierarchy;
    }

    /** Returns the names of the classes and all their supertypes, which the JVM loads with them. */
    Set<String> withSupertypes(String module, List<String> names) {
        Set<String> seen = new HashSet<>(names);
        Deque<String> waiting = new ArrayDeque<>(seen);
        while (!waiting.isEmpty()) {
            find(module, waiting.pop()).ifPresent(type -> Stream.concat(Stream.of(type.superclass()),
                    type.interfaces().stream()).filter(seen::add).forEach(waiting::add));
        }
        return seen;
    }

    /** Returns the class that names java:comp/env while an object of this class is constructed. */
    Optional<ClassOutline> environmentUserInConstructor(String module, String name) {
        Set<Call> seen = new HashSet<>();
        Deque<Call> waiting = new ArrayDeque<>(List.of(new Call(name, ClassOutline.CONSTRUCTOR)));
        while (!waiting.isEmpty()) {
            Call call = waiting.pop();
            Optional<ClassOutline> owner = hierarchy(module, call.className()).stream()
                    .filter(type -> type.bodies().containsKey(call.method())).findFirst();
            if (owner.isPresent()) {
                Body body = owner.get().bodies().get(call.method());
                if (body.usesEnvironment()) {
                    return owner;
                }
                body.calls().stream().filter(seen::add).forEach(waiting::add);
            }
        }
        return Optional.empty();
    }

    void clear() {
        classes.clear();
    }
}
