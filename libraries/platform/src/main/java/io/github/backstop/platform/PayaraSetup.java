// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.get;
import static io.github.backstop.platform.PayaraBeans.ofKind;
import static io.github.backstop.platform.PayaraBeans.property;
import static io.github.backstop.platform.PayaraBeans.text;

import io.github.backstop.platform.RecoveryPool.Reference;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the configuration beans of Payara or GlassFish, in which variables are resolved. */
final class PayaraSetup {

    private static final String DOMAIN = "com.sun.enterprise.config.serverbeans.Domain";
    private static final String SERVER = "com.sun.enterprise.config.serverbeans.Server";
    private static final String MANAGER = "com.sun.enterprise.transaction.api.JavaEETransactionManager";
    private static final String ENVIRONMENT = "org.glassfish.api.admin.ServerEnvironment";
    private static final String QUEUE_MANAGER = "queueManager";

    private PayaraSetup() { }

    static ServerSetup read() throws ReflectiveOperationException {
        Object transactions = PrivateName.PAYARA_CONFIG.method(Class.class)
                .invoke(ofThisServer(PrivateName.PAYARA_CONFIG.type()), PrivateName.PAYARA_RECOVERY_SETTING.type());
        Object server = ofThisServer(Class.forName(SERVER));
        return new ServerSetup(Product.PAYARA,
                Duration.ofSeconds(Long.parseLong(text(service(MANAGER), "EffectiveTimeout"))),
                Duration.ofSeconds(Long.parseLong(text(transactions, "TimeoutInSeconds"))),
                Boolean.parseBoolean(text(transactions, "AutomaticRecovery")), recoveryPools(server), List.of(),
                nodeId(), hasDefaultNodeId(transactions), member(server), false, dataSources(),
                PayaraResync.read().limit(), text(service(ENVIRONMENT), "RuntimeType").equals("MICRO"));
    }

    /** An application's data source is recovered only through a pool of the domain that has the same settings. */
    static List<JdbcPool> dataSources() throws ReflectiveOperationException {
        List<JdbcPool> ofDomain = PayaraPools.read(resources());
        Stream<JdbcPool> ofApplications = Stream.concat(PayaraDefinitions.read().stream(),
                resourcesOfApplications().flatMap(resources -> PayaraPools.read(resources).stream()));
        return Stream.concat(ofDomain.stream(), ofApplications.map(pool -> pool.recoveredThrough(ofDomain))).toList();
    }

    /** Those of each glassfish-resources.xml. Recovery fails to look up the java:app names of their data sources. */
    static Stream<List<?>> resourcesOfApplications() throws ReflectiveOperationException {
        Function<String, Reference> references = references(ofThisServer(Class.forName(SERVER)), "ApplicationRef");
        return ((List<?>) get(get(service(DOMAIN), "Applications"), "Applications")).stream()
                .filter(one -> references.apply(text(one, "Name")) == Reference.ENABLED)
                .flatMap(one -> Stream.concat(Stream.of(one), ((List<?>) get(one, "Module")).stream()))
                .flatMap(owner -> Stream.ofNullable(get(owner, "Resources")))
                .map(resources -> (List<?>) get(resources, "Resources"));
    }

    /** Returns all pools and adapter configurations, and those JNDI resources that are in force on this server. */
    static List<?> resources() throws ReflectiveOperationException {
        Function<String, Reference> references = references(ofThisServer(Class.forName(SERVER)), "ResourceRef");
        List<?> all = resourcesOfDomain();
        Set<Object> absent = Collections.newSetFromMap(new IdentityHashMap<>());
        for (String kind : List.of("JdbcResource", "ConnectorResource", "AdminObjectResource")) {
            ofKind(all, kind).filter(resource -> !isEnabled(resource)
                    || references.apply(text(resource, "JndiName")) != Reference.ENABLED)
                    .forEach(absent::add);
        }
        return all.stream().filter(resource -> !absent.contains(resource)).toList();
    }

    private static List<?> resourcesOfDomain() throws ReflectiveOperationException {
        return List.copyOf((List<?>) get(get(service(DOMAIN), "Resources"), "Resources"));
    }

    /** It consists of the host's and the instance's names, and is empty until the transaction service has started. */
    private static String nodeId() throws ReflectiveOperationException {
        return Objects.toString(PayaraResync.transactionClass("Configuration").getMethod("getServerName").invoke(null),
                "");
    }

    /** A name that is set after the transaction service has started needs a restart. An unset variable is no name. */
    private static boolean hasDefaultNodeId(Object transactions) throws ReflectiveOperationException {
        String name = nodeId().isEmpty() ? property(transactions, "xa-servername")
                : Objects.toString(PayaraResync.transactionClass("Configuration")
                        .getMethod("getPropertyValue", String.class).invoke(null, PayaraNodeId.NAME_PROPERTY), "");
        return name.isBlank() || name.contains("${");
    }

    private static Optional<DomainMember> member(Object server) {
        return PayaraInstance.name(System.getProperties()).map(name -> new DomainMember(name,
                text(server, "ConfigRef"), text(Objects.requireNonNullElse(get(server, "Cluster"), server), "Name")));
    }

    /** Recovery goes through the resources, so a pool without one is never asked. */
    private static List<RecoveryPool> recoveryPools(Object server) throws ReflectiveOperationException {
        List<?> domain = resourcesOfDomain();
        Function<String, Reference> references = references(server, "ResourceRef");
        Stream<RecoveryPool> ofDomain = pools(domain, server).flatMap(pool -> resourcesOf(pool, domain)
                .map(resource -> new RecoveryPool(queueManager(pool, domain), text(resource, "JndiName"),
                        isEnabled(resource), references.apply(text(resource, "JndiName")))));
        return Stream.concat(ofDomain, resourcesOfApplications().flatMap(own -> ofOwnEar(own, domain, server)))
                .toList();
    }

    /** An application's pool goes with that application, so only the adapter inside it can rely on the pool. */
    private static Stream<RecoveryPool> ofOwnEar(List<?> own, List<?> domain, Object server) {
        List<?> configurations = Stream.concat(own.stream(), domain.stream()).toList();
        return pools(own, server)
                .filter(pool -> PayaraAdapter.nameInEar().equals(Optional.of(text(pool, "ResourceAdapterName"))))
                .flatMap(pool -> resourcesOf(pool, own).filter(PayaraSetup::isEnabled).map(resource ->
                        new RecoveryPool(queueManager(pool, configurations), text(resource, "JndiName"), true,
                                Reference.ENABLED)));
    }

    private static Stream<?> pools(List<?> resources, Object server) {
        return ofKind(resources, "ConnectorConnectionPool").filter(pool -> canRecover(pool, server));
    }

    static Stream<?> resourcesOf(Object pool, List<?> resources) {
        return ofKind(resources, "ConnectorResource")
                .filter(resource -> text(resource, "PoolName").equals(text(pool, "Name")));
    }

    /** An adapter in an EAR is named application#module. Payara's built-in adapter is no application. */
    private static boolean canRecover(Object pool, Object server) {
        String application = text(pool, "ResourceAdapterName").replaceFirst("#.*", "");
        return text(pool, "ConnectionDefinitionName").contains(".jms.")
                && Set.of("", "XATransaction").contains(text(pool, "TransactionSupport"))
                && references(server, "ApplicationRef").apply(application) == Reference.ENABLED;
    }

    private static Function<String, Reference> references(Object server, String kind) {
        Map<String, Reference> byName = new HashMap<>();
        for (Object one : (List<?>) get(server, kind)) {
            byName.putIfAbsent(text(one, "Ref"), isEnabled(one) ? Reference.ENABLED : Reference.DISABLED);
        }
        return name -> byName.getOrDefault(name, Reference.MISSING);
    }

    private static boolean isEnabled(Object bean) {
        return Boolean.parseBoolean(text(bean, "Enabled"));
    }

    static Object service(String type) throws ReflectiveOperationException {
        return PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(PrivateName.PAYARA_SERVICES.method().invoke(null), Class.forName(type), new Annotation[0]);
    }

    private static Object ofThisServer(Class<?> type) throws ReflectiveOperationException {
        return PrivateName.PAYARA_LOCATOR.method(Class.class, String.class, Annotation[].class).invoke(
                PrivateName.PAYARA_SERVICES.method().invoke(null), type, "default-instance-name", new Annotation[0]);
    }

    private static String queueManager(Object pool, List<?> resources) {
        Stream<?> adapter = ofKind(resources, "ResourceAdapterConfig")
                .filter(config -> text(config, "ResourceAdapterName").equals(text(pool, "ResourceAdapterName")));
        return Stream.concat(Stream.of(pool), adapter).map(bean -> property(bean, QUEUE_MANAGER))
                .filter(name -> !name.isBlank()).findFirst().orElse("");
    }
}
