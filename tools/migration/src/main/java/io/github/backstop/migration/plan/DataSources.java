// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.DatabaseVendor;
import io.github.backstop.description.application.DriverClass;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.XaWrapper;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DriverTimeouts;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.UniqueNames;
import io.github.backstop.migration.cell.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data sources of one new server. Each needs its driver, so only those that an application names are made. */
final class DataSources {
    private static final String DRIVER = "driver.";
    private static final String CLASS = "provider.implementationClassName";
    private static final String ISOLATION = DRIVER + "webSphereDefaultIsolationLevel";
    private static final Map<String, String> LEVELS = Map.of("1", "TRANSACTION_READ_UNCOMMITTED",
            "2", "TRANSACTION_READ_COMMITTED", "4", "TRANSACTION_REPEATABLE_READ", "8", "TRANSACTION_SERIALIZABLE");
    private static final String POOL_SIZE = "connectionPool.maxConnections";
    /** WebSphere keeps settings of its own among the driver's. WildFly refuses a property that the driver lacks. */
    private static final Pattern WEBSPHERE_PROPERTY = Pattern.compile("webSphere.*|validate(New|After)Connection.*"
            + "|beginTranFor.*|oracle(9i)?Log.*|connRetr.*|dbFailOverEnabled|enableMultithreadedAccessDetection"
            + "|reauthentication|jmsOnePhaseOptimization|preTestSQLString|errorDetectionModel|userDefinedErrorMap"
            + "|nonTransactionalDataSource|freeResourcesOnClose|connectionSharing|enableClientInformation|enable2Phase"
            + "|.*TrustedContext.*|unbindClientRerouteListFromJndi|transactionBranchesLooselyCoupled|useRRASetEquals"
            + "|syncQueryTimeoutWithTransactionTimeout|optimizeDB2ForGetUseClose|commitOrRollbackOnCleanup"
            + "|JDBCTimingThreshold|clearSQLWarningsOnConnectionCleanup", Pattern.CASE_INSENSITIVE);

    private final Findings findings;
    private final UniqueNames names;
    private final Credentials credentials;
    private final DriverJars drivers;
    private final Map<List<String>, DataSourcePlan> byNameAndAlias = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Map<String, List<Change>> refusals = new HashMap<>();

    DataSources(Findings findings, UniqueNames names, Credentials credentials, DriverJars drivers) {
        this.drivers = drivers;
        this.findings = findings;
        this.names = names;
        this.credentials = credentials;
    }

    static boolean canCreate(Resource resource) {
        return resource.isDataSource() && resource.get(CLASS).matches("\\w[\\w.]*")
                && !resource.get("provider.classpath.text").isEmpty();
    }

    List<DataSourcePlan> all() {
        return List.copyOf(byNameAndAlias.values());
    }

    boolean has(Resource dataSource) {
        return used.contains(dataSource.jndiName());
    }

    /**
     * Returns the JNDI name of the data source, or of a copy if a reference has another alias or isolation level.
     *
     * @param isolation empty for the data source's own
     */
    String forReference(Resource dataSource, String alias, String isolation) {
        String name = dataSource.jndiName();
        String own = Credentials.alias(dataSource);
        String ownLevel = LEVELS.getOrDefault(dataSource.get(ISOLATION), "");
        if (used.add(name)) {
            // A pool without credentials could not be recovered, so it takes those of its first reference.
            String first = own.isEmpty() && dataSource.get(DRIVER + "user").isEmpty() ? alias : own;
            byNameAndAlias.put(List.of(name, first, ownLevel), create(dataSource, name, first, ownLevel));
        }
        String user = alias.isEmpty() ? own : alias;
        String level = isolation.isEmpty() ? ownLevel : isolation;
        String suffix = (user.equals(own) && !level.equals(ownLevel) ? "" : "_" + UniqueNames.plain(alias))
                + (level.equals(ownLevel) ? "" : level.substring(level.indexOf('_')));
        return byNameAndAlias.computeIfAbsent(List.of(name, user, level), key ->
                create(dataSource, names.claim(name + suffix), user, level)).jndiName();
    }

    private DataSourcePlan create(Resource dataSource, String jndiName, String alias, String isolation) {
        Attributes from = Attributes.of("data source", dataSource, findings);
        from.takeIf(ISOLATION, LEVELS.keySet().toArray(String[]::new));
        from.drop("provider.name", "provider.description", "provider.providerType", DRIVER + "name",
                DRIVER + "description", "relationalResourceAdapter", "datasourceHelperClassname");
        if (!alias.equals(Credentials.alias(dataSource))) {
            from.override("mapping.authDataAlias", alias, "a reference");
            from.override("authDataAlias", alias, "a reference");
        }
        if (!alias.isEmpty()) {
            from.withoutEffect("the alias wins", DRIVER + "user", DRIVER + "password");
        }
        String className = from.take(CLASS);
        boolean xa = from.takeIf("provider.xa", "true") || className.contains("XA");
        List<DataSourcePlan.DriverJar> jars = drivers.take(from);
        DriverClass driver = new DriverClass(className, jars.stream().flatMap(jar -> jar.original().stream()).toList());
        Map<String, String> properties = driverProperties(from, driver);
        refusals.put(jndiName, driver.refusals(jndiName, xa, properties.keySet(), dataSource.source().file()));
        Map<String, Placeholder> secrets = new LinkedHashMap<>();
        credentials.signOn(jndiName, "user", from, properties, secrets);
        credentials.unresolved(jndiName, from, properties, secrets);
        Optional<DatabaseVendor> vendor = DatabaseVendor.of(className);
        if (vendor.isEmpty()) {
            from.report(Finding.Kind.DATA_SOURCE, "has a driver that Backstop does not know. It gets no timeouts. A "
                    + "silent network can hold a delivery for ever. Give it a socket timeout, and turn on connection "
                    + "validation on Payara and WildFly");
        } else if (xa) {
            addTimeouts(from, vendor.get(), properties, new DriverTimeouts(vendor.get(), driver, properties, secrets));
        }
        int maximum = Numbers.isIn(from.peek(POOL_SIZE), 1, Integer.MAX_VALUE)
                ? Integer.parseInt(from.take(POOL_SIZE)) : 10;
        Stream.of(Rules.DATA_SOURCE, Rules.POOLS).forEach(rules -> Rule.apply(rules, from));
        from.reportRemaining("Set it on the new server's data source if you need it");
        from.report(Finding.Kind.DATA_SOURCE, isolation.isEmpty() ? "gets the new server's isolation level. Check it, "
                + "because WebSphere chose one for each database" : "gets " + isolation + " as " + jndiName);
        XaWrapper.of(className, TargetServer.PAYARA).filter(any -> xa)
                .ifPresent(wrapper -> advise(from, className, wrapper));
        return new DataSourcePlan(jndiName, names.claim(PoolPlan.nameOf(jndiName)), className, xa, maximum, jars,
                properties, secrets, isolation);
    }

    private static void addTimeouts(Attributes from, DatabaseVendor vendor, Map<String, String> properties,
                                    DriverTimeouts timeouts) {
        List<String> added = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (String timeout : vendor.timeouts()) {
            if (!DatabaseVendor.isSet(timeout, properties)) {
                (timeouts.put(timeout) ? added : refused).add(timeout);
            }
        }
        if (!added.isEmpty()) {
            from.report(Finding.Kind.DATA_SOURCE, "gets " + added + ". Raise that if a statement may take longer");
        }
        if (!refused.isEmpty()) {
            from.report(Finding.Kind.NO_EQUIVALENT, "needs " + refused + ". Without that, a silent network holds a "
                    + "delivery for ever. Add that to its URL or its driver's settings");
        }
    }

    /** Returns the properties for which a server would refuse the connections of a data source. */
    List<Change> refusals(String jndiName) {
        return refusals.get(jndiName);
    }

    private static void advise(Attributes from, String driver, XaWrapper wrapper) {
        wrapper.advice(driver).ifPresent(advice -> from.report(Finding.Kind.DATA_SOURCE, advice));
        if (wrapper.original().isEmpty()) {
            from.report(Finding.Kind.EXTERNAL_FILE, "needs " + wrapper.path() + ". The data source cannot be installed "
                    + "without it. Copy it from the distribution's directory deploy");
        }
    }

    private static Map<String, String> driverProperties(Attributes from, DriverClass driver) {
        List<String> switchedOff = new ArrayList<>();
        Map<String, String> properties = new LinkedHashMap<>();
        for (String attribute : from.names(DRIVER)) {
            String name = attribute.substring(DRIVER.length());
            if (driver.isKnownToHave(name)) {
                properties.put(name, from.take(attribute));
            } else if (WEBSPHERE_PROPERTY.matcher(name).matches()) {
                if (from.takeIf(attribute, "false")) {
                    switchedOff.add(name);
                }
            } else if (name.matches("[A-Za-z]\\w*")) {
                properties.put(name, from.take(attribute));
                from.report(Finding.Kind.DRIVER_PROPERTY, "has the property " + name + (driver.isRead()
                        ? ", which its driver does not have" : ", and its driver could not be read to look for that")
                        + ". It is carried over, as it may secure the connection. Remove it unless it is the "
                        + "driver's. Otherwise install refuses it, and WildFly and Backstop's wrapper refuse every "
                        + "connection");
            }
        }
        if (!switchedOff.isEmpty()) {
            from.report(Finding.Kind.DATA_SOURCE, "has WebSphere's own properties " + switchedOff + " set to false. "
                    + "They are ignored");
        }
        return properties;
    }
}
