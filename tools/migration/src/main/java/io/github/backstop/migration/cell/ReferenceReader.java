// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.cell.ModuleConfig.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the reference bindings of a module with their declarations. */
final class ReferenceReader {
    /** Elements that are read elsewhere, or that only link a binding file to its descriptor. */
    private static final Set<String> HANDLED = Set.of("listener-port", "jca-adapter", "enterpriseBean", "ejbJar",
            "webapp", "message-destination", "virtual-host");

    private record Declaration(Reference.Type type, XmlElement element) {
        String name() {
            return element.textOf(type.nameElement());
        }
    }

    private final List<Note> notes;
    private final List<Reference> references = new ArrayList<>();
    private final Map<String, String> destinations = new HashMap<>();

    ReferenceReader(List<Note> notes) {
        this.notes = notes;
    }

    List<Reference> list() {
        return references;
    }

    /** Reads the logical destinations that a {@code message-destination-link} can name. */
    void destinations(XmlElement root) {
        root.children("message-destination").forEach(one -> destinations.put(one.get("name"), one.get("binding-name")));
    }

    void read(String bean, String beanType, XmlElement bindings, Optional<XmlElement> component) {
        Map<String, Declaration> unbound = new LinkedHashMap<>();
        Map<String, String> namesById = new HashMap<>();
        for (Reference.Type type : Reference.Type.values()) {
            component.stream().flatMap(owner -> owner.children(type.element())).forEach(element -> {
                Declaration declaration = new Declaration(type, element);
                unbound.put(relative(declaration.name()), declaration);
                namesById.put(element.get("id"), declaration.name());
            });
        }
        for (XmlElement binding : bindings.children) {
            Optional<Reference.Type> type = type(binding);
            String name = binding.children.stream().filter(child -> child.name().startsWith("binding")).findFirst()
                    .map(link -> namesById.get(binding.referencedId(link.name()))).orElse(binding.get("name"));
            String resource = binding.get("binding-name") + binding.get("jndiName");
            if (type.isEmpty()) {
                other(binding);
                continue;
            } else if (name.isEmpty() || resource.isEmpty()) {
                notes.add(new Note(binding.source(), "has a binding (" + name + resource + ") without a JNDI name, or "
                        + "for a reference that its descriptor lacks; fix it and migrate again"));
                continue;
            }
            Optional<Declaration> declared = Optional.ofNullable(unbound.remove(relative(name)));
            references.add(new Reference(bean, beanType, declared.map(Declaration::type).orElse(type.get()),
                    declared.map(Declaration::name).orElse(name), declared.isPresent(), resource, alias(binding),
                    binding.source()));
            Stream.of("custom-login-configuration", "default-auth", "defaultAuth").flatMap(binding::children)
                    .forEach(this::other);
        }
        unbound.values().forEach(declaration -> unbound(bean, beanType, declaration));
    }

    private void unbound(String bean, String beanType, Declaration declaration) {
        XmlElement element = declaration.element();
        String resource = destinations.getOrDefault(element.textOf("message-destination-link")
                .replaceFirst(".*#", ""), element.textOf("lookup-name"));
        if (resource.isEmpty()) {
            notes.add(new Note(element.source(), "has no binding for reference " + declaration.name()
                    + "; bind it in the new server's descriptor"));
        } else {
            references.add(new Reference(bean, beanType, declaration.type(), declaration.name(), true, resource, "",
                    element.source()));
        }
    }

    /** Reports a binding that is not migrated. */
    void other(XmlElement binding) {
        if (!HANDLED.contains(binding.name())) {
            String names = Stream.of("name", "class", "binding-name", "jndiName").map(binding::get)
                    .filter(name -> !name.isEmpty()).collect(Collectors.joining(" -> ", "(", ")"));
            notes.add(new Note(binding.source(), "has the binding " + binding.name() + " " + names
                    + ", which only Liberty reads; if it is needed, add it to Payara's or WildFly's descriptor"));
        }
    }

    private static String relative(String name) {
        return name.replaceFirst("^java:comp/env/", "");
    }

    private static Optional<Reference.Type> type(XmlElement binding) {
        return switch (binding.name()) {
            case "resource-ref", "resRefBindings" -> Optional.of(Reference.Type.RESOURCE);
            case "resource-env-ref", "resourceEnvRefBindings", "resEnvRefBindings" ->
                Optional.of(Reference.Type.RESOURCE_ENV);
            case "message-destination-ref", "messageDestinationRefBindings" ->
                Optional.of(Reference.Type.MESSAGE_DESTINATION);
            default -> Optional.empty();
        };
    }

    private static String alias(XmlElement binding) {
        return binding.children("properties").filter(one -> one.get("name").equals("com.ibm.mapping.authDataAlias"))
                .map(one -> one.get("value")).findFirst().orElse(binding.get("authentication-alias", "name"));
    }
}
