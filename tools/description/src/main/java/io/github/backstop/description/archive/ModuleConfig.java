// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.Components;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * An EJB or web module with the bindings that WebSphere has in force.
 *
 * @param path     within its application
 * @param bindings the binding files in force, by file name
 * @param beanIds  what .xmi files refer to: the names of beans by id, and of references by {@code bean#id}
 * @param files    names of the descriptors that it has
 * @param targets  servers and clusters that it is mapped to; empty if unknown
 */
public record ModuleConfig(String path, List<BeanBinding> beans, List<Reference> references,
                           Map<String, Descriptor> bindings, Map<String, String> beanIds, Set<String> files,
                           List<Note> notes, List<String> targets, Source source, Components components) {

    /** A module whose code is unknown. */
    public ModuleConfig(String path, List<BeanBinding> beans, List<Reference> references,
                        Map<String, Descriptor> bindings, Map<String, String> beanIds, Set<String> files,
                        List<Note> notes, List<String> targets, Source source) {
        this(path, beans, references, bindings, beanIds, files, notes, targets, source, Components.NONE);
    }

    /** Something in the module that needs the user's attention. */
    public record Note(Source source, String text) { }

    /** Returns whether one of its .xmi files binds a reference. */
    public boolean hasXmiBinding(Reference reference) {
        return beanIds.entrySet().stream().anyMatch(id -> id.getKey().startsWith(reference.bean() + "#")
                && id.getValue().equals(reference.name()));
    }

    /** Returns the names of its descriptors for Payara and WildFly, if new ones replace or hide them. */
    public List<String> serverDescriptors() {
        return references.isEmpty() && beans.isEmpty() ? List.of()
                : files.stream().filter(file -> file.matches("(glassfish|payara|sun|jboss).*")).sorted().toList();
    }

    public boolean isWeb() {
        return isWeb(path);
    }

    static boolean isWeb(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".war");
    }

    public ModuleConfig with(List<BeanBinding> others) {
        return new ModuleConfig(path, others, references, bindings, beanIds, files, notes, targets, source, components);
    }

    ModuleConfig mappedElsewhere() {
        return new ModuleConfig(path, List.of(), List.of(), Map.of(), Map.of(), files, List.of(new Note(source,
                "is mapped to " + targets + " only. It gets no bindings here. Remove it from this server's copy")),
                targets, source);
    }
}
