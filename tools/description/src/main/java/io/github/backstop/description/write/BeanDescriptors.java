// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.WildFlyBeans;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Reference;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.ApplicationPlan.BoundReference;
import io.github.backstop.description.plan.PortPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports and references of one module, as Payara's and WildFly's own descriptors say them. */
final class BeanDescriptors {
    private static final class Bean {
        private final List<BoundReference> references = new ArrayList<>();
        private final List<String> aliases = new ArrayList<>();
        private String type = "message-driven";
        private PortPlan port;
        private BeanBinding binding;
    }

    private final Map<String, Bean> beans = new TreeMap<>();
    private final List<BoundReference> webReferences = new ArrayList<>();
    private final Namespace namespace;
    private final Dialect payara;
    private final Dialect wildFly;
    private final List<String> webAliases = new ArrayList<>();
    private boolean hasPayaraDescriptor;
    private boolean ownClassesFirst;

    BeanDescriptors(Namespace namespace, Dialect payara, Dialect wildFly) {
        this.namespace = namespace;
        this.payara = payara;
        this.wildFly = wildFly;
    }

    /** @param ownClassesFirst whether Payara's web descriptor, which is replaced, turned delegation off */
    void add(ApplicationPlan.ModulePlan module, boolean ownClassesFirst) {
        this.ownClassesFirst = ownClassesFirst;
        module.references().forEach(this::add);
        addAliases(module.module());
        hasPayaraDescriptor = module.module().files().contains("payara-ejb-jar.xml");
    }

    /** WildFly resolves a relative {@code lookup} under java:comp/env, so each gets a reference of that name. */
    private void addAliases(ModuleConfig module) {
        Components components = module.components();
        if (module.isWeb()) {
            webAliases.addAll(components.injected());
        } else if (!components.injected().isEmpty()) {
            components.beans().forEach((name, type) -> {
                Bean bean = beans.computeIfAbsent(name, key -> new Bean());
                bean.type = type;
                bean.aliases.addAll(components.injected());
            });
        }
    }

    void add(PortPlan port, BeanBinding binding) {
        Bean bean = beans.computeIfAbsent(binding.bean(), name -> new Bean());
        bean.port = port;
        bean.binding = binding;
    }

    private void add(BoundReference bound) {
        if (bound.reference().bean().isEmpty()) {
            webReferences.add(bound);
            return;
        }
        Bean bean = beans.computeIfAbsent(bound.reference().bean(), name -> new Bean());
        bean.type = bound.reference().beanType();
        bean.references.add(bound);
    }

    /** The beans that get a port. */
    List<BeanBinding> listeners() {
        return beans.values().stream().map(bean -> bean.binding).filter(Objects::nonNull).toList();
    }

    /** The JNDI name of the port's destination, if the bean names one of its own that must be overridden. */
    Optional<String> overridingDestination(String name) {
        Bean bean = beans.get(name);
        return Optional.ofNullable(bean.port.lookups().get("destinationLookup")).filter(lookup ->
                Stream.of("destination", "destinationLookup").anyMatch(bean.binding.properties()::containsKey));
    }

    /** By file name. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        if (!beans.isEmpty()) {
            files.put("glassfish-ejb-jar.xml", payara("glassfish-ejb-jar"));
            if (hasPayaraDescriptor) { // Payara 7 would prefer the old one
                files.put("payara-ejb-jar.xml", payara("payara-ejb-jar"));
            }
            files.put("jboss-ejb3.xml", wildFly());
        }
        if (!webReferences.isEmpty() || !webAliases.isEmpty()) {
            files.put("glassfish-web.xml", payaraWeb("glassfish-web-app"));
            // Payara 7 calls the other name deprecated, and reads this one first
            files.put("payara-web.xml", payaraWeb("payara-web-app"));
            files.put("jboss-web.xml",
                    references(new XmlWriter().open("jboss-web"), withAliases(webReferences, webAliases),
                            wildFly).finish());
        }
        files.keySet().removeIf(name -> name.matches("(glassfish|payara).*") && !namespace.servers()
                .contains(TargetServer.PAYARA));
        return files;
    }

    private List<BoundReference> withAliases(List<BoundReference> references, List<String> aliases) {
        Set<String> taken = Stream.concat(references.stream(), webAliases.isEmpty() ? Stream.empty() : beans.values()
                .stream()
                .flatMap(bean -> bean.references.stream()))
                .map(bound -> JndiNames.inEnvironment(bound.reference().name()))
                .collect(Collectors.toSet());
        return Stream.concat(references.stream(), aliases.stream().filter(name -> !taken.contains(name))
                .map(name -> new BoundReference(new Reference("", "", Reference.Type.RESOURCE_ENV, name, false, name,
                        "",
                        null), name, ApplicationPlan.Target.OTHER))).toList();
    }

    private String payaraWeb(String root) {
        XmlWriter xml = references(new XmlWriter().open(root), webReferences, payara);
        if (ownClassesFirst) {
            xml.empty("class-loader", Map.of("delegate", "false"));
        }
        return xml.finish();
    }

    private String payara(String root) {
        XmlWriter xml = new XmlWriter().open(root).open("enterprise-beans");
        beans.forEach((name, bean) -> {
            references(xml.open("ejb").text("ejb-name", Dialect.text(name)), bean.references, payara);
            if (bean.port != null) {
                xml.open("mdb-resource-adapter").text("resource-adapter-mid", "backstop");
                activation(xml, payara.activation(bean.port, bean.binding, namespace));
                xml.close();
            }
            xml.close();
        });
        return xml.finish();
    }

    private String wildFly() {
        XmlWriter xml = new XmlWriter().open(WildFlyBeans.root(namespace)).open("enterprise-beans");
        beans.forEach((name, bean) -> {
            if (bean.type.equals("entity")) {
                return; // WildFly has none, and the report says so
            }
            xml.open(bean.type).text("ejb-name", Dialect.text(name));
            if (bean.port != null) {
                activation(xml, wildFly.activation(bean.port, bean.binding, namespace));
            }
            references(xml, withAliases(bean.references, bean.aliases), wildFly).close();
        });
        xml.close().open("assembly-descriptor");
        listeners().forEach(bean -> xml.open("r:resource-adapter-binding")
                .text("ejb-name", Dialect.text(bean.bean())).text("r:resource-adapter-name", "backstop.rar")
                .close());
        return xml.finish();
    }

    private static XmlWriter references(XmlWriter xml, List<BoundReference> references, Dialect dialect) {
        for (Reference.Type type : Reference.Type.values()) {
            references.stream().filter(bound -> isWrittenAs(type, bound, dialect)).forEach(bound -> xml
                    .open(type.element())
                    .text(type.nameElement(), Dialect.text(JndiNames.inEnvironment(bound.reference().name())))
                    .text(dialect.server() == TargetServer.PAYARA ? "jndi-name" : "lookup-name",
                            Dialect.text(dialect.jndi(bound.jndiName()))).close());
        }
        return xml;
    }

    /**
     * Payara files an annotated destination by the field's type, Queue or Destination, whichever element WebSphere's
     * binding or the descriptor used. It gets both, and skips the one that does not match.
     */
    private static boolean isWrittenAs(Reference.Type type, BoundReference bound, Dialect dialect) {
        if (dialect.server() == TargetServer.WILDFLY && !bound.reference().declared()
                && bound.reference().name().equals(dialect.jndi(bound.jndiName()))) {
            return false; // WildFly injects a global name by itself, and refuses to bind it a second time
        }
        boolean ownType = type == bound.reference().type();
        return dialect.server() == TargetServer.PAYARA && bound.target() == ApplicationPlan.Target.DESTINATION
                ? type != Reference.Type.RESOURCE || (ownType && bound.reference().declared()) : ownType;
    }

    private static void activation(XmlWriter xml, Map<String, String> properties) {
        xml.open("activation-config");
        properties.forEach((name, value) -> xml.open("activation-config-property")
                .text("activation-config-property-name", name).text("activation-config-property-value", value).close());
        xml.close();
    }
}
