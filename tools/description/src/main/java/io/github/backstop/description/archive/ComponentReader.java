// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.ClassFile.Declarations;
import io.github.backstop.description.application.ClassFile.Injection;
import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleMessaging;
import io.github.backstop.description.application.ModuleSettings;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Adds what annotations and code need to the references that a module's bindings name. */
final class ComponentReader {
    private final ReferenceReader references;
    private final boolean web;
    private final boolean annotated;
    private final Origin.Type origin;
    private final Map<String, String> beans = new TreeMap<>();
    private final Map<String, List<String>> beansByClass = new HashMap<>();
    private final Set<String> lookups = new TreeSet<>();
    private final Set<String> injected = new TreeSet<>();
    private final Set<String> values = new TreeSet<>();
    private final List<ModuleMessaging.Use> uses = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    /** @param annotated whether the server reads the module's annotations */
    ComponentReader(ReferenceReader references, boolean web, boolean annotated, Origin.Type origin) {
        this.references = references;
        this.web = web;
        this.annotated = annotated;
        this.origin = origin;
    }

    void bean(String name, String type, String className) {
        if (beans.putIfAbsent(name, type) == null || !className.isEmpty()) {
            beansByClass.computeIfAbsent(className, key -> new ArrayList<>()).add(name);
        }
    }

    /** Only Liberty reads this binding, and serves the module nowhere if it lacks the host. */
    void virtualHost(XmlElement webBindings) {
        String host = webBindings.get("virtual-host", "name") + webBindings.get("virtualHostName");
        if (!host.isEmpty() && !host.equals("default_host")) {
            changes.add(new Change(Set.of(TargetServer.LIBERTY), webBindings.source().file(), "is bound to the virtual "
                    + "host " + host + ". Add a virtualHost with that id, or bind it to default_host").onServer());
        }
    }

    Components read(ModuleFiles files, boolean modern, ModuleSettings settings, MessageDrivenBeans listeners) {
        Map<String, String> superclasses = new HashMap<>();
        files.classes.forEach(type -> superclasses.put(type.name(), type.superclass()));
        Map<String, Set<String>> users = new HashMap<>();
        beansByClass.forEach((className, names) -> Stream.iterate(className, Objects::nonNull, superclasses::get)
                .limit(superclasses.size() + 1L)
                .forEach(name -> users.computeIfAbsent(name, key -> new TreeSet<>()).addAll(names)));
        for (Declarations type : files.classes) {
            read(type, users.getOrDefault(type.name(), web ? Set.of("") : Set.of()));
        }
        files.libraryClasses.forEach(type -> read(type, Set.of()));
        beans.forEach((name, type) -> {
            if (type.equals("entity")) {
                changes.add(new Change(TargetServer.PAYARA.others(), files.source.file(), "has entity bean " + name
                        + ", which WildFly and Liberty cannot run. Replace it, with Jakarta Persistence for example"));
            }
        });
        changes.addAll(references.changes());
        changes.addAll(listeners.changes());
        Map<String, byte[]> descriptors = new TreeMap<>();
        files.descriptors.forEach((name, file) -> descriptors.put(name, file.bytes()));
        return new Components(beans, references.types(), lookups, injected, values, modern, changes, settings,
                new ModuleMessaging(uses, listeners.propertyFiles(), listeners.otherListeners(), descriptors));
    }

    private void use(Injection injection, Declarations type) {
        if (injection.isJms()) {
            boolean byDefault = injection.target().isEmpty() && !injection.isDestination();
            uses.add(new ModuleMessaging.Use(byDefault ? JndiNames.DEFAULT_FACTORY : injection.target(), type.file(),
                    injection.target().isEmpty() ? JndiNames.inEnvironment(injection.name()) : ""));
        }
    }

    /** @param owners the beans that have the class's references; an empty name stands for the web module */
    private void read(Declarations type, Set<String> owners) {
        if (annotated) {
            changes.addAll(type.changes());
        }
        if (annotated && origin.mayBeJBoss()) {
            changes.addAll(type.jboss().names());
        }
        for (Injection injection : type.injections()) {
            boolean global = JndiNames.isGlobal(injection.target());
            if (!injection.name().isEmpty() && !annotated) {
                continue;
            } else if (injection.isValue()) {
                values.add(JndiNames.plain(injection.target()));
                continue;
            }
            if (global && !injection.name().isEmpty() && !injection.target().startsWith("java:")) {
                injected.add(injection.target());
            }
            if (!injection.name().isEmpty() && !owners.isEmpty()) {
                for (String bean : owners) {
                    if (!references.inject(bean, beans.getOrDefault(bean, ""), injection, new Source(type.file(), 1))) {
                        use(injection, type);
                    }
                }
                continue;
            }
            use(injection, type);
            if (global) {
                lookups.add(injection.target());
                references.type(JndiNames.plain(injection.target()), injection.type());
            }
        }
    }
}
