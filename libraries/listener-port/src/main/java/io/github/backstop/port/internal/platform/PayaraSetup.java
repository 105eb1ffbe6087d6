// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import static io.github.backstop.port.internal.platform.PayaraBeans.get;
import static io.github.backstop.port.internal.platform.PayaraBeans.ofKind;
import static io.github.backstop.port.internal.platform.PayaraBeans.property;
import static io.github.backstop.port.internal.platform.PayaraBeans.text;

import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the configuration beans of Payara or GlassFish, in which variables are resolved. */
final class PayaraSetup {

    private static final String DOMAIN = "com.sun.enterprise.config.serverbeans.Domain";
    private static final String MANAGER = "com.sun.enterprise.transaction.api.JavaEETransactionManager";
    private static final String BUILT_IN_ADAPTER = "jmsra";
    private static final String QUEUE_MANAGER = "queueManager";

    private PayaraSetup() { }

    static ServerSetup read() throws ReflectiveOperationException {
        Object services = PrivateName.PAYARA_SERVICES.method().invoke(null);
        Object config = PrivateName.PAYARA_LOCATOR.method(Class.class, String.class, Annotation[].class)
                .invoke(services, PrivateName.PAYARA_CONFIG.type(), "default-instance-name", new Annotation[0]);
        Object transactions = PrivateName.PAYARA_CONFIG.method(Class.class).invoke(config,
                PrivateName.PAYARA_RECOVERY_SETTING.type());
        Object domain = PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(services, Class.forName(DOMAIN), new Annotation[0]);
        List<?> resources = (List<?>) get(get(domain, "Resources"), "Resources");
        Object manager = PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(services, Class.forName(MANAGER), new Annotation[0]);
        return new ServerSetup(Product.PAYARA, Duration.ofSeconds(Long.parseLong(text(manager, "EffectiveTimeout"))),
                Duration.ofSeconds(Long.parseLong(text(transactions, "TimeoutInSeconds"))),
                Boolean.parseBoolean(text(transactions, "AutomaticRecovery")), recoveryPools(resources), List.of(), "",
                PayaraPools.read(resources));
    }

    /** Recovery goes through the enabled resources, so a pool without one is never asked. */
    private static List<String> recoveryPools(List<?> resources) {
        List<String> used = ofKind(resources, "ConnectorResource")
                .filter(resource -> Boolean.parseBoolean(text(resource, "Enabled")))
                .map(resource -> text(resource, "PoolName")).toList();
        return ofKind(resources, "ConnectorConnectionPool").filter(pool -> used.contains(text(pool, "Name"))
                        && text(pool, "ConnectionDefinitionName").contains(".jms.")
                        && !text(pool, "ResourceAdapterName").equals(BUILT_IN_ADAPTER)
                        && Set.of("", "XATransaction").contains(text(pool, "TransactionSupport")))
                .map(pool -> queueManager(pool, resources)).toList();
    }

    private static String queueManager(Object pool, List<?> resources) {
        Stream<?> adapter = ofKind(resources, "ResourceAdapterConfig")
                .filter(config -> text(config, "ResourceAdapterName").equals(text(pool, "ResourceAdapterName")));
        return Stream.concat(Stream.of(pool), adapter).map(bean -> property(bean, QUEUE_MANAGER))
                .filter(name -> !name.isBlank()).findFirst().orElse("");
    }
}
