// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads those of a module's GlassFish, Payara and JBoss descriptors that the old server may have read. */
final class ServerDescriptors {
    /** Each server prefers its newer file. */
    private static final List<String> ALL = List.of("payara-ejb-jar.xml", "glassfish-ejb-jar.xml", "sun-ejb-jar.xml",
            "jboss-ejb3.xml", "jboss.xml", "payara-web.xml", "glassfish-web.xml", "sun-web.xml", "jboss-web.xml");
    private static final Map<String, String> DEFAULTS = Map.of("acknowledge-mode", "Auto-acknowledge",
            "res-auth", "Container", "res-sharing-scope", "Shareable", "cmt-timeout-in-seconds", "0");

    private final Map<String, List<BeanActivation>> activations = new TreeMap<>();
    private final ReferenceReader references;
    private final Map<String, BeanActivation> beans;
    private final Set<String> otherListeners;
    private final List<Change> changes;

    /**
     * Prepares to read the descriptors of a module.
     *
     * @param beans   the JMS listeners that its annotations and its standard descriptor declare
     * @param changes gets what is not carried over
     */
    ServerDescriptors(ReferenceReader references, Map<String, BeanActivation> beans, Set<String> otherListeners,
                      List<Change> changes) {
        this.references = references;
        this.beans = beans;
        this.otherListeners = otherListeners;
        this.changes = changes;
    }

    /** Returns what the descriptors say about each bean, the preferred one first. */
    Map<String, List<BeanActivation>> read(ModuleFiles files, Origin.Type origin) throws UnreadableInputException {
        List<String> names = switch (origin) {
            case ARCHIVE -> ALL;
            case WILDFLY -> List.of("jboss-ejb3.xml", "jboss-web.xml");
            case CELL, LIBERTY -> List.of();
        };
        for (String name : names.stream().filter(files.descriptors::containsKey).toList()) {
            Descriptor file = files.descriptors.get(name);
            try {
                XmlElement root = file.parse();
                references.mappedDestinations(root);
                if (name.endsWith("-web.xml")) {
                    references.serverBindings("", root);
                } else {
                    ejbModule(root, name.equals("jboss-ejb3.xml"));
                }
            } catch (UnreadableInputException e) {
                if (origin == Origin.Type.WILDFLY) {
                    throw e;
                }
                changes.add(new Change(file.source().file(), "has a descriptor that cannot be read (" + e.getMessage()
                        + "). Correct it, or remove it if the old server did not read it").whenCalled());
            }
        }
        return activations;
    }

    /** @param declares whether this descriptor can declare a bean by itself */
    private void ejbModule(XmlElement root, boolean declares) {
        Map<String, BeanActivation> own = new TreeMap<>();
        for (XmlElement bean : below(root, "enterprise-beans")) {
            String name = bean.textOf("ejb-name");
            references.serverBindings(name, bean);
            boolean listens = bean.name().equals("message-driven") || bean.descendants("activation-config").findAny()
                    .isPresent();
            if (listens && !beans.containsKey(name) && !otherListeners.contains(name)) {
                changes.add(new Change(bean.source().file(), name.equals("*")
                        ? "configures all beans with *, which is not carried over. Name each bean"
                        : "configures bean " + name + ", which neither an annotation nor ejb-jar.xml declares. "
                                + "Declare it there, or remove the entry").whenCalled());
            }
            boolean declaredHere = declares && listens && !otherListeners.contains(name) && !name.equals("*");
            if (beans.containsKey(name) || declaredHere) {
                own.computeIfAbsent(name, key -> new BeanActivation(bean.source())).read(bean);
                changes.addAll(KnownElements.SERVER_BEAN.check(bean, "bean " + name, one -> changesNothing(one, name)));
            }
        }
        beans.keySet().forEach(name -> own.putIfAbsent(name, new BeanActivation(root.source())));
        below(root, "assembly-descriptor").forEach(setting -> assembly(setting, own));
        if (!own.isEmpty()) {
            Set<XmlElement> ofBeans = Stream.of("enterprise-beans", "assembly-descriptor")
                    .flatMap(parent -> below(root, parent).stream())
                    .filter(one -> one.descendants("ejb-name").findAny().isPresent()).collect(Collectors.toSet());
            changes.addAll(KnownElements.SERVER_MODULE.check(root, "its beans", ofBeans::contains));
        }
        own.values().removeIf(BeanActivation::isEmpty);
        own.forEach((name, one) -> activations.computeIfAbsent(name, key -> new ArrayList<>()).add(one));
    }

    /** WildFly keeps a bean's adapter, pool, delivery group and transaction timeout outside its entry. */
    private void assembly(XmlElement setting, Map<String, BeanActivation> own) {
        for (String named : setting.descendants("ejb-name").map(XmlElement::text).distinct().toList()) {
            List<BeanActivation> concerned = named.equals("*") ? List.copyOf(own.values())
                    : Stream.ofNullable(own.get(named)).toList();
            if (setting.name().equals("resource-adapter-binding")) {
                concerned.stream().filter(bean -> bean.adapter.isEmpty() || !named.equals("*"))
                        .forEach(bean -> bean.adapter = setting.textOf("resource-adapter-name"));
            } else if (!concerned.isEmpty() && !isDefaultDelivery(setting)) {
                changes.add(KnownElements.notCarriedOver(setting, setting.name(), "bean " + named));
            }
        }
    }

    private boolean changesNothing(XmlElement setting, String bean) {
        if (setting.name().equals("transaction-type")) {
            return setting.text().equals(beans.getOrDefault(bean, new BeanActivation(setting.source()))
                    .transactionType);
        }
        return setting.text().equals(DEFAULTS.get(setting.name()));
    }

    private static boolean isDefaultDelivery(XmlElement setting) {
        return setting.name().equals("delivery") && setting.textOf("active").equals("true")
                && setting.children().stream().allMatch(child -> child.name().matches("ejb-name|active"));
    }

    private static List<XmlElement> below(XmlElement root, String parent) {
        return root.children(parent).flatMap(all -> all.children().stream()).toList();
    }
}
