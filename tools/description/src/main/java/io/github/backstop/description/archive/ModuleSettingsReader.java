// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the values of environment entries, the names of beans, isolation levels and timeouts from IBM's files. */
final class ModuleSettingsReader {
    private static final Set<String> BEAN_NAMES = Set.of("simple-binding-name", "local-home-binding-name",
            "remote-home-binding-name", "jndiName");
    /** The extensions that change what a bean's transaction or identity is. */
    private static final Pattern UNSUPPORTED = Pattern.compile("local-?[tT]ransaction|run-?[aA]s.*"
            + "|commit-?[pP]riority|branch-?[cC]oupling|send-wsat-context");

    private final List<ModuleConfig.Note> notes;
    private final Map<String, String> beanIds;
    private final MessageDrivenBeans listeners;
    private final List<ModuleSettings.EnvironmentEntry> described;
    private final Map<String, String> referenceIds = new HashMap<>();
    private final Map<List<String>, String> isolation = new HashMap<>();
    private final Map<String, Integer> timeouts = new TreeMap<>();
    private final Map<List<String>, ModuleSettings.EnvironmentEntry> entries = new LinkedHashMap<>();
    private final Set<String> beanNames = new HashSet<>();

    ModuleSettingsReader(List<ModuleConfig.Note> notes, Map<String, String> beanIds, MessageDrivenBeans listeners,
                         List<ModuleSettings.EnvironmentEntry> described) {
        this.described = described;
        this.listeners = listeners;
        this.notes = notes;
        this.beanIds = beanIds;
    }

    /** Takes a bean of ejb-jar.xml, or the root of web.xml. The cell's copy may have other values than the archive. */
    void declaration(XmlElement owner) {
        owner.children("resource-ref").forEach(one -> referenceIds.put(one.get("id"), one.textOf("res-ref-name")));
        owner.children("env-entry").filter(one -> one.children("env-entry-value").findAny().isPresent())
                .forEach(one -> entry(owner.textOf("ejb-name"), one.textOf("env-entry-name"),
                        one.textOf("env-entry-value"), false, one));
    }

    /** Takes a bean of the bindings, or the root of a web module's. Call it after the declarations. */
    void binding(String bean, XmlElement owner) {
        owner.children("env-entry").filter(one -> one.attributes().containsKey("value"))
                .forEach(one -> entry(bean, one.get("name"), one.get("value"), true, one));
        BEAN_NAMES.stream().map(owner::get).forEach(beanNames::add);
        owner.children("interface").forEach(one -> beanNames.add(one.get("binding-name")));
    }

    private void entry(String bean, String name, String value, boolean bound, XmlElement at) {
        entries.remove(List.of(bean, JndiNames.inEnvironment(name))); // so that it is applied after all earlier ones
        entries.put(List.of(bean, JndiNames.inEnvironment(name)), new ModuleSettings.EnvironmentEntry(bean,
                JndiNames.inEnvironment(name), value, bound, at.source().file()));
    }

    /** @param server the module's elements in Liberty's configuration, by name */
    ModuleSettings read(ModuleFiles files, boolean modern, Map<String, XmlElement> server) {
        Map<String, byte[]> inForce = new TreeMap<>();
        for (String base : List.of("ibm-ejb-jar-ext", "ibm-web-ext")) {
            Stream.of(modern ? ".xml" : ".xmi", modern ? ".xmi" : ".xml").map(suffix -> base + suffix)
                    .filter(files.descriptors::containsKey).findFirst().ifPresent(name -> {
                        int before = isolation.size() + timeouts.size();
                        extensions(files.descriptors.get(name));
                        if (isolation.size() + timeouts.size() > before) {
                            inForce.put(name, files.descriptors.get(name).bytes());
                        }
                    });
        }
        Stream.of("ejb-jar-ext", "web-ext").filter(server::containsKey).map(server::get).forEach(this::override);
        described.forEach(one -> entries.remove(List.of(one.bean(), one.name())));
        described.forEach(one -> entries.put(List.of(one.bean(), one.name()), one));
        return new ModuleSettings(isolation, timeouts, List.copyOf(entries.values()), beanNames, inForce,
                Optional.ofNullable(files.descriptors.get("jboss-ejb3.xml")).map(Descriptor::bytes));
    }

    /** As with bindings, Liberty replaces a bean's extensions as a whole, and a web module's one by one. */
    private void override(XmlElement root) {
        extension("", root);
        root.children().stream().filter(child -> child.name().matches("session|message-driven")).forEach(bean -> {
            isolation.keySet().removeIf(key -> key.get(0).equals(bean.get("name")));
            timeouts.remove(bean.get("name"));
            extension(bean.get("name"), bean);
        });
    }

    private void extensions(Descriptor file) {
        try {
            XmlElement root = file.parse();
            extension("", root);
            root.children().stream().filter(child -> child.name().matches("session|message-driven|ejbExtensions"))
                    .forEach(bean -> extension(beanIds.getOrDefault(bean.referencedId("enterpriseBean"),
                            bean.get("name")), bean));
        } catch (UnreadableInputException e) {
            notes.add(new ModuleConfig.Note(file.source(), "has extensions that are not read: " + e.getMessage()));
        }
    }

    private void extension(String bean, XmlElement owner) {
        if (listeners.names().contains(bean)) {
            listeners.check(KnownElements.IBM_EXTENSION, owner, bean);
        }
        for (XmlElement child : owner.children()) {
            String level = child.get("isolation-level") + child.get("isolationLevel");
            String timeout = child.get("transaction-time-out") + child.get("componentTransactionTimeout");
            String reference = child.get("name").isEmpty()
                    ? referenceIds.getOrDefault(child.referencedId("resourceRef"), "") : child.get("name");
            boolean lost = child.attributes().keySet().stream().anyMatch(name -> UNSUPPORTED.matcher(name).matches()
                    && !child.get(name).matches("false|0"));
            if (level.matches("TRANSACTION_(SERIALIZABLE|REPEATABLE_READ|READ_(UN)?COMMITTED)")
                    && child.name().matches("resource-ref|resourceRefExtensions")) {
                isolation.put(List.of(bean, JndiNames.inEnvironment(reference)), level);
            } else if (timeout.matches("[1-9]\\d{0,8}")) {
                timeouts.put(bean, Integer.parseInt(timeout));
            } else {
                lost |= !level.matches("|TRANSACTION_NONE") || !timeout.matches("0?");
            }
            if (lost || UNSUPPORTED.matcher(child.name()).matches()) {
                notes.add(new ModuleConfig.Note(child.source(), "has the extension " + child.name() + " "
                        + FlatAttributes.of(child) + ", which Payara and WildFly do not get"));
            }
        }
    }
}
