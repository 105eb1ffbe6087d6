// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.resolve;

import io.github.backstop.common.property.Spelling;
import io.github.backstop.description.application.DriverClass;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ProductionProfile;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.application.ServerSetup;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.file.InvalidDescriptionException;
import io.github.backstop.description.file.Problem;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PortPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out all that a server is to have. It reads no variable's value, except for an env-entry. */
public final class Installations {
    /** Without a timeout, Payara never ends a transaction that hangs. */
    private static final int DEFAULT_TIMEOUT = 120;

    private final Description description;
    private final DescribedResources resources;
    private final Map<String, Origin.Variable> variables = new LinkedHashMap<>();

    private Installations(Description description) {
        this.description = description;
        resources = new DescribedResources(description);
        description.variables().forEach(name -> variables.put(name, new Origin.Variable(name, "", "")));
    }

    /**
     * Scans the archives, and gives each application its verdicts.
     *
     * @param servers those that must take each setting
     * @throws InvalidDescriptionException if the description does not fit its archives and drivers
     */
    public static Installation of(DescriptionFile file, Set<TargetServer> servers) throws InvalidDescriptionException {
        return new Installations(file.description().withFiles(path -> file.resolve(path).toString()))
                .read(file, servers);
    }

    /** Does the same for all servers. */
    public static Installation of(DescriptionFile file) throws InvalidDescriptionException {
        return of(file, TargetServer.ALL);
    }

    /** Takes applications that a migration has scanned and judged, and the paths as they are. Refuses nothing. */
    public static Installation of(String name, Description description, List<ApplicationPlan> scanned, Origin origin) {
        return new Installations(description).plan(name, new DescribedPorts(description, scanned).plans(false), scanned,
                origin);
    }

    private Installation read(DescriptionFile file, Set<TargetServer> servers) throws InvalidDescriptionException {
        List<Problem> problems = new ArrayList<>();
        description.dataSources().forEach((name, source) -> source.drivers().stream()
                .filter(driver -> !Files.isRegularFile(Path.of(driver))).forEach(driver -> problems.add(
                        file.problem("there is no file " + driver + ". Copy the driver there", "dataSources", name,
                                "drivers"))));
        description.dataSources().values().forEach(source -> problems.addAll(ofProperties(file, source, servers)));
        ArchiveScan scan = new ArchiveScan(file, file.entryValues(System.getenv()), resources, problems);
        List<ApplicationPlan> applications = description.applications().values().stream()
                .flatMap(application -> scan.read(application).stream()).toList();
        DescribedPorts ports = new DescribedPorts(description, applications);
        ports.unbound().forEach(bean -> problems.add(problem(file, bean, withoutPort(bean))));
        List<PortPlan> plans = ports.plans(true);
        plans.forEach(port -> port.beans().stream().filter(bean -> lacksSubscriptionName(port, bean))
                .forEach(bean -> problems.add(problem(file, bean, bean.bean() + " has a durable subscription without a "
                        + "name. Give it a subscriptionName under activation, and never change that"))));
        if (!problems.isEmpty()) {
            throw new InvalidDescriptionException(problems);
        }
        Installation plan = plan(file.path().getFileName().toString(), plans, applications,
                origin(Origin.Type.ARCHIVE));
        DescribedVerdicts verdicts = new DescribedVerdicts(description, plan,
                new DescribedServer(plan, resources, file.path()), file.path());
        return plan(plan.name(), plans, applications.stream().map(one -> verdicts.judged(one,
                origin(ArchiveScan.origin(description.applications().get(one.name()))))).toList(), plan.origin());
    }

    /** Liberty and Payara would ignore a property that nothing takes, and connect with the driver's default. */
    private List<Problem> ofProperties(DescriptionFile file, DataSource source, Set<TargetServer> servers) {
        DriverClass driver = resources.driver(resources.dataSources.get(source.jndiName()));
        List<Problem> problems = new ArrayList<>();
        for (String property : source.properties().keySet()) {
            driver.objection(property, source.xa(), servers).ifPresent(text ->
                    problems.add(file.problem(text, "dataSources", source.jndiName(), "properties", property)));
        }
        return problems;
    }

    private String withoutPort(BeanBinding bean) {
        String subject = "the bean " + bean.bean() + " of " + bean.module();
        String own = bean.properties().get("listenerPortJndi");
        if (own == null) {
            return subject + " has no port. List it under modules and beans, with the key port";
        }
        return subject + " names " + own + ", which is no port's jndiName" + Spelling.hint(JndiNames.plain(own),
                description.ports().values().stream().map(Port::jndiName).toList());
    }

    private static boolean lacksSubscriptionName(PortPlan port, BeanBinding bean) {
        Map<String, String> activation = port.activation(bean);
        return activation.getOrDefault("destinationType", "").endsWith("Topic")
                && activation.getOrDefault("subscriptionDurability", "").equalsIgnoreCase("Durable")
                && !activation.containsKey("subscriptionName") && !bean.declared().containsKey("subscriptionName");
    }

    private static Problem problem(DescriptionFile file, BeanBinding bean, String text) {
        return file.problem(text, "applications", bean.application(), "modules", bean.module(), "beans", bean.bean());
    }

    private Namespace namespace() {
        return Namespace.valueOf(description.server().edition().toUpperCase(Locale.ROOT));
    }

    private Origin origin(Origin.Type type) {
        boolean ibmAdapter = type == Origin.Type.LIBERTY || type == Origin.Type.WILDFLY;
        return new Origin(type, namespace(), List.of(), Set.of(), Origin.Liberty.NONE, variables, Map.of(), ibmAdapter);
    }

    private Installation plan(String name, List<PortPlan> ports, List<ApplicationPlan> applications, Origin origin) {
        ServerRuntime runtime = new ServerRuntime(OptionalInt.of(timeout()), description.server().properties(),
                description.server().jndiStrings(), origin.runtime(name).lost(), List.of());
        Map<TargetServer, Integer> timeouts = timeouts(applications);
        timeouts.keySet().retainAll(origin.others()); // a migration's own kind of server has it already
        boolean production = ports.stream().anyMatch(port -> ProductionProfile.NAME.equalsIgnoreCase(
                port.settings().getOrDefault("profile", description.adapter().get("profile"))));
        return new Installation(name, ports, List.copyOf(resources.pools.values()),
                List.copyOf(resources.destinations.values()), List.copyOf(resources.dataSources.values()),
                applications, origin, namespace(), new ServerSetup(runtime, timeouts, production),
                description.adapter(), description.console().isPresent());
    }

    private int timeout() {
        String seconds = description.server().transactionTimeout();
        return seconds.isEmpty() ? DEFAULT_TIMEOUT : Integer.parseInt(seconds);
    }

    /** Only Liberty reads a bean's own timeout, and only from its archive. Else the server's must be long enough. */
    private Map<TargetServer, Integer> timeouts(List<ApplicationPlan> applications) {
        Map<TargetServer, Integer> timeouts = new EnumMap<>(TargetServer.class);
        TargetServer.ALL.forEach(server -> timeouts.put(server, timeout()));
        for (ApplicationPlan application : applications) {
            for (ApplicationPlan.ModulePlan module : application.modules()) {
                Map<String, Integer> own = module.module().components().settings().timeouts();
                Map<String, Integer> inForce = new HashMap<>(own);
                inForce.putAll(timeouts(description, application.name(), module.module().path()));
                inForce.forEach((bean, seconds) -> (own.containsKey(bean) ? TargetServer.LIBERTY.others()
                        : TargetServer.ALL).forEach(server -> timeouts.merge(server, seconds, Installations::longer)));
            }
        }
        return timeouts;
    }

    static Map<String, Integer> timeouts(Description description, String application, String module) {
        return Optional.ofNullable(description.applications().get(application)).map(one -> one.modules().get(module))
                .stream().flatMap(one -> one.beans().values().stream())
                .filter(bean -> !bean.transactionTimeout().isEmpty())
                .collect(Collectors.toMap(Bean::name, bean -> Integer.parseInt(bean.transactionTimeout())));
    }

    private static int longer(int one, int other) {
        return one == 0 || other == 0 ? 0 : Math.max(one, other);
    }
}
