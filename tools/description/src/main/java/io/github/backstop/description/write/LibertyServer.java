// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.LibertyRecovery;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The plan as Liberty's server.xml. A bean's specification is a {@code jmsActivationSpec}: what {@code activationSpec}
 * says of a JMS listener is ignored in silence.
 */
public final class LibertyServer {
    private final XmlWriter xml = new XmlWriter().open("server");

    private final Dialect dialect;

    private LibertyServer(Installation plan) {
        dialect = new Dialect(TargetServer.LIBERTY, plan);
    }

    public static String xml(Installation plan) {
        return new LibertyServer(plan).write(plan);
    }

    static String specificationId(BeanBinding bean) {
        if (bean.application().isEmpty()) {
            return Dialect.text(bean.activationSpec()); // the application was not given, and keeps its bindings
        }
        return Dialect.text((bean.application().equals(bean.module()) ? "" : withoutSuffix(bean.application()) + "/")
                + withoutSuffix(bean.module()) + "/" + bean.bean());
    }

    private String write(Installation plan) {
        features(plan);
        xml.empty("resourceAdapter", sorted(Map.of("id", "backstop", "location",
                "${server.config.dir}/" + plan.namespace().adapter())));
        ServerSettings.coreThreads(plan).ifPresent(threads -> xml.empty("executor", Map.of("coreThreads", threads)));
        Map<String, String> transaction = sorted(LibertyRecovery.ATTRIBUTES);
        plan.setup().timeout(TargetServer.LIBERTY)
                .ifPresent(seconds -> transaction.put("totalTranLifetimeTimeout", seconds + "s"));
        xml.empty("transaction", transaction);
        // without the quotes, Liberty would bind 42 as a number
        plan.setup().runtime().names().forEach((name, value) ->
                xml.empty("jndiEntry", sorted(Map.of("jndiName", name, "value", '"' + value + '"'))));
        Map<String, String> ids = plan.origin().liberty().ids();
        for (PoolPlan pool : plan.pools()) {
            xml.empty("connectionManager", pool.maximum().isEmpty() ? Map.of("id", pool.name())
                    : sorted(Map.of("id", pool.name(), "maxPoolSize", pool.maximum())));
            Map<String, String> attributes = sorted(Map.of("jndiName", pool.jndiName(),
                    "connectionManagerRef", pool.name()));
            if (!pool.xa()) {
                attributes.put("transactionSupport", pool.transactions().toString());
            }
            element("jms" + pool.type(), ids.getOrDefault(pool.jndiName(), pool.jndiName()), attributes,
                    dialect.properties(pool));
        }
        for (DestinationPlan destination : plan.destinations()) {
            boolean castable = ServerSettings.castsDestinations(plan);
            xml.open(castable ? "jmsDestination" : "jms" + destination.type(),
                    Dialect.text(sorted(Map.of("jndiName", destination.jndiName(),
                            "id", ids.getOrDefault(destination.jndiName(), destination.jndiName())))))
                    .empty("properties.backstop" + (castable ? ".BackstopMQ" + destination.type() : ""),
                            dialect.properties(destination, castable)).close();
        }
        Set<String> ofConvertedBeans = plan.ports().stream().flatMap(port -> port.beans().stream())
                .filter(bean -> !bean.application().isEmpty()).map(LibertyServer::specificationId)
                .collect(Collectors.toSet());
        for (PortPlan port : plan.ports()) {
            element("adminObject", port.jndiName(), Map.of("jndiName", port.jndiName()), dialect.properties(port));
            for (BeanBinding bean : port.beans()) {
                // Liberty would merge an unused specification into that of the bean after which it is named.
                if (!bean.application().isEmpty() || !ofConvertedBeans.contains(specificationId(bean))) {
                    element("jmsActivationSpec", specificationId(bean), Map.of(),
                            dialect.activation(port, bean, plan.namespace()));
                }
            }
        }
        ServerDataSources.of(plan, TargetServer.LIBERTY).forEach(this::dataSource);
        LibertyApplications.elements(plan).forEach(this::kept);
        return xml.finish();
    }

    private void kept(Origin.ConfigElement element) {
        if (!element.children().isEmpty()) {
            xml.open(element.name(), element.attributes());
            element.children().forEach(this::kept);
            xml.close();
        } else if (element.text().isEmpty()) {
            xml.empty(element.name(), element.attributes());
        } else {
            xml.text(element.name(), element.attributes(), element.text());
        }
    }

    private void dataSource(DataSourcePlan dataSource) {
        Map<String, String> attributes = sorted(Map.of("id", dataSource.name(), "isolationLevel",
                dataSource.isolation(),
                "jndiName", Dialect.text(dataSource.jndiName()), "type", dataSource.type(),
                "validationTimeout", "5s"));
        attributes.remove("isolationLevel", "");
        xml.open("dataSource", attributes);
        xml.open("jdbcDriver", Map.of(dataSource.type(), dataSource.className())).open("library");
        dataSource.jars().forEach(jar -> xml.empty("file", Map.of("name", "${server.config.dir}/" + jar.path())));
        xml.close().close().empty("connectionManager", Map.of("maxPoolSize", String.valueOf(dataSource.maximum())));
        xml.empty("properties", dataSource.properties()).close();
    }

    private void features(Installation plan) {
        xml.open("featureManager");
        List<ApplicationPlan> converted = plan.applications().stream().filter(one -> one.archive().isPresent())
                .toList();
        LibertyFeatures.choose(plan.namespace(), plan.origin().liberty().features(),
                converted.stream().map(application -> application.contents().apis()).toList(),
                converted.stream().flatMap(application -> application.modules().stream())
                        .anyMatch(one -> one.module().isWeb()),
                !plan.dataSources().isEmpty()).forEach(feature -> xml.text("feature", feature));
        xml.close();
    }

    private void element(String name, String id, Map<String, String> attributes, Map<String, String> properties) {
        Map<String, String> all = new LinkedHashMap<>(Map.of("id", id));
        all.putAll(sorted(attributes));
        xml.open(name, Dialect.text(all)).empty("properties.backstop", properties).close();
    }

    private static Map<String, String> sorted(Map<String, String> attributes) {
        return new TreeMap<>(attributes);
    }

    private static String withoutSuffix(String file) {
        return file.replaceFirst("\\.(ear|jar|war)$", "");
    }
}
