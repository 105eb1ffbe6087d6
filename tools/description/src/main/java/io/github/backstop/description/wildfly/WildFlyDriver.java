// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.ChildProcess.Result;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.VariablesFile;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes a WildFly with jboss-cli.sh. What needs a restart is one batch, which runs while no application does, so that
 * no port starts with half a set-up.
 */
public final class WildFlyDriver implements ServerDriver {
    private static final String REFUSED = "WildFly has refused the change";
    private static final int SHUTDOWN_SECONDS = 60;

    private final ServerLocation location;
    private final WildFlyHome home;
    private final DriverModules modules;
    /** By JNDI name, from the last reading. */
    private Map<String, XmlElement> adminObjects = Map.of();
    /** What the file has, or had. */
    private Set<ServerObject.Id> own = Set.of();

    public WildFlyDriver(ServerLocation location) throws RefusedException {
        this.location = location;
        home = new WildFlyHome(location);
        modules = new DriverModules(home.modules());
    }

    private WildFlyServer server() throws IOException, InterruptedException, RefusedException {
        return new WildFlyServer(home, location.startOptions());
    }

    @Override
    public Path directory() {
        return home.base();
    }

    @Override
    public boolean isRunning() {
        return WildFlyProcess.find(home.base()).isPresent();
    }

    @Override
    public URI console() throws IOException, InterruptedException, RefusedException {
        return server().console();
    }

    @Override
    public List<ServerObject> read(List<ServerObject> known)
            throws IOException, InterruptedException, RefusedException {
        WildFlyServer server = server();
        adminObjects = server.configuration().adminObjects();
        own = known.stream().map(ServerObject::id).collect(Collectors.toSet());
        return new ConfigurationReader(server.configuration(), modules, server.deployments()).read(known);
    }

    @Override
    public Interruption interruption(Change change) {
        Interruption ofAddition = switch (change.object().kind()) {
            case FACTORY, DESTINATION -> Interruption.ALL_PORTS;
            case DATA_SOURCE, APPLICATION, CONSOLE -> Interruption.NOTHING;
            case SETTING -> change.object().name().startsWith(WildFlyObjects.JNDI_STRING) ? Interruption.NOTHING
                    : Interruption.RESTART;
            default -> Interruption.RESTART;
        };
        return switch (change.object().kind()) {
            case PORT -> ofPort(change);
            case APPLICATION -> change.isAddition() ? ofAddition : Interruption.APPLICATION;
            default -> change.isAddition() ? ofAddition : Interruption.RESTART;
        };
    }

    private Interruption ofPort(Change change) {
        XmlElement stored = adminObjects.get(change.object().name());
        Map<String, String> wanted = change.after().map(port -> Resources.adminObject(port, "").properties())
                .orElse(Map.of());
        if (stored != null && PortProperties.needsReload(stored, wanted)) {
            return Interruption.RESTART;
        }
        if (change.isAddition() || change.isRemoval()) {
            return Interruption.NOTHING;
        }
        return Update.rebinds(change) ? Interruption.ALL_PORTS : Interruption.PORT;
    }

    @Override
    public void validate(Work work) throws IOException, InterruptedException, RefusedException {
        WildFlyServer server = server();
        server.next().requireUsualLayout(home.base());
        if (server.process().isPresent()) {
            server.process().get().launch().requireUsualLayout(home.base());
        }
        String archive = server.configuration().adapter(Resources.MAIN).map(adapter -> adapter.textOf("archive"))
                .orElse(Resources.RAR);
        if (!archive.equals(Resources.RAR)) {
            throw new RefusedException("WildFly's resource adapter \"backstop\" does not come from the archive "
                    + Resources.RAR + ". Use a new server, or backstop render.");
        }
        server.deployments().requireRoomFor(archives(work));
        boolean startsTheAdapter = work.restart()
                || work.changes().stream().map(this::interruption).anyMatch(Interruption.ALL_PORTS::equals);
        for (ServerObject object : work.objects()) {
            requireSingleLines(object);
            if (startsTheAdapter) {
                PropertySetters.require(object);
            }
        }
        if (!variables(work).isEmpty()) {
            VariablesFile.check(home.settings(), variables(work).keySet());
        }
        if (!newOperatorPassword(work).isEmpty()) {
            OperatorLogin.check(home.configurations(), newOperatorPassword(work));
        }
        if (work.restart() && needsNewProcess(server, work)) {
            server.requireSameNodeId();
            Optional<String> service = server.process().flatMap(WildFlyProcess::service);
            if (service.isPresent()) {
                throw new RefusedException("This change needs a new process of WildFly, which " + service.get()
                        + " runs. Stop that service, and run install again.");
            }
        }
    }

    private static List<String> archives(Work work) {
        return Stream.concat(Stream.of(Resources.RAR), work.objects().stream()
                .filter(object -> object.kind() == Kind.CONSOLE || object.kind() == Kind.APPLICATION)
                .map(ServerObject::name)).toList();
    }

    private static void requireSingleLines(ServerObject object) throws RefusedException {
        for (Map.Entry<String, String> property : object.properties().entrySet()) {
            String text = object.name() + property.getKey() + property.getValue();
            if (!XmlFile.oneLine(text).equals(text)) {
                throw new RefusedException("WildFly's command line cannot take the line break or tab in "
                        + XmlFile.oneLine(property.getKey() + " of " + object.name()) + ".");
            }
        }
    }

    /** Returns what standalone.conf must have, or nothing if that has not changed. The realm has the operator's. */
    private static Map<String, String> variables(Work work) {
        Map<String, String> variables = new HashMap<>(work.variables());
        String operator = "${env." + Work.OPERATOR_PASSWORD + "}";
        if (work.objects().stream().noneMatch(object -> object.properties().toString().contains(operator))) {
            variables.remove(Work.OPERATOR_PASSWORD);
        }
        return Collections.disjoint(variables.keySet(), work.changedVariables()) ? Map.of() : variables;
    }

    private static String newOperatorPassword(Work work) {
        return work.changedVariables().contains(Work.OPERATOR_PASSWORD)
                ? work.variables().getOrDefault(Work.OPERATOR_PASSWORD, "") : "";
    }

    /** Only a new run of standalone.sh reads standalone.conf and its options. */
    private static boolean needsNewProcess(WildFlyServer server, Work work) {
        return server.restartingScript().isEmpty() || !variables(work).isEmpty();
    }

    @Override
    public void apply(Work work) throws IOException, InterruptedException, RefusedException {
        WildFlyServer server = server();
        boolean restarts = work.restart() || server.process().isEmpty();
        Update update = new Update(server.configuration(), modules, server.deployments(), work, own);
        if (!restarts) {
            changeWhileRunning(server, update, work);
            return;
        }
        restart(server, Stream.concat(update.resources().stream(), update.archives().stream()).toList(), work);
    }

    private void changeWhileRunning(WildFlyServer server, Update update, Work work)
            throws IOException, InterruptedException, RefusedException {
        location.progress().accept("Changing WildFly");
        server.awaitManagement();
        server.rememberLaunch(false);
        List<String> commands = batch(update.resources());
        if (!update.activations().isEmpty()) {
            commands.add(":read-attribute(name=server-state)");
            // While the server waits for a reload, it reports an activation as done, and does nothing.
            if (server.run(commands).orRefuse(REFUSED).contains("-required\"")) {
                location.progress().accept("WildFly has earlier changes that wait for a restart");
                Work restarting = new Work(List.of(), work.objects(), Map.of(), Set.of(), true);
                validate(restarting);
                restart(server, update.archives(), restarting);
                return;
            }
            commands = new ArrayList<>(update.activations());
        }
        commands.addAll(batch(update.archives()));
        if (!commands.isEmpty()) {
            server.run(commands).orRefuse(REFUSED);
        }
    }

    private static List<String> batch(List<String> operations) {
        List<String> lines = new ArrayList<>(operations);
        if (!lines.isEmpty()) {
            lines.add(0, "batch");
            lines.add("run-batch");
        }
        return lines;
    }

    private void restart(WildFlyServer server, List<String> changes, Work work)
            throws IOException, InterruptedException, RefusedException {
        boolean newProcess = needsNewProcess(server, work);
        List<String> operations = new ArrayList<>(changes);
        if (server.hasDefaultNodeId(newProcess)) {
            // With WildFly's default node id, Backstop refuses two-phase commits.
            if (!server.configuration().systemProperties().containsKey(Resources.GENERATED_ID)) {
                operations.addAll(Resources.systemProperty(Resources.GENERATED_ID,
                        HexFormat.of().toHexDigits(new SecureRandom().nextLong())).add());
            }
            operations.add(Resources.USE_GENERATED_ID);
        }
        server.rememberLaunch(newProcess);
        if (!newOperatorPassword(work).isEmpty()) {
            OperatorLogin.store(home.configurations(), newOperatorPassword(work));
        }
        boolean clean = newProcess ? startAnew(server, batch(operations), variables(work))
                : restartInPlace(server, batch(operations));
        if (!clean) {
            refuseOwnBootErrors(work);
        }
    }

    private boolean startAnew(WildFlyServer server, List<String> batch, Map<String, String> variables)
            throws IOException, InterruptedException, RefusedException {
        if (server.process().isPresent()) {
            location.progress().accept("Stopping WildFly");
            ProcessHandle jvm = server.process().get().handle();
            jvm.destroy();
            WildFlyHome.await(() -> !WildFlyProcess.runs(jvm), "WildFly does not stop.");
        }
        if (!variables.isEmpty()) {
            VariablesFile.store(home.settings(), variables, true);
        }
        if (!batch.isEmpty()) {
            location.progress().accept("Changing WildFly's configuration");
            server.runEmbedded(batch).orRefuse(REFUSED + ", and is stopped");
        }
        location.progress().accept("Starting WildFly, with its output in " + home.log());
        Instant now = Instant.now();
        return home.awaitBoot(now, home.start(server.next()));
    }

    /** Leaves the server with the script, service or terminal that runs it. */
    private boolean restartInPlace(WildFlyServer server, List<String> batch)
            throws IOException, InterruptedException, RefusedException {
        ProcessHandle script = server.restartingScript().orElseThrow();
        ProcessHandle jvm = server.process().orElseThrow().handle();
        location.progress().accept("Restarting WildFly");
        server.awaitManagement();
        Result changed = batch.isEmpty() ? new Result(0, "")
                : server.run(Stream.concat(Stream.of("reload --admin-only"), batch.stream()).toList());
        Instant now = Instant.now();
        Result shutdown = server.run(List.of(":shutdown(restart=true)"));
        // The server can close the connection before its answer has arrived.
        if (shutdown.exitCode() != 0 && jvm.onExit().completeOnTimeout(jvm, SHUTDOWN_SECONDS, TimeUnit.SECONDS).join()
                .isAlive()) {
            shutdown.orRefuse("WildFly does not restart");
        }
        WildFlyHome.await(() -> !WildFlyProcess.runs(jvm), "WildFly does not stop.");
        boolean clean = home.awaitBoot(now, script);
        changed.orRefuse(REFUSED);
        return clean;
    }

    private void refuseOwnBootErrors(Work work) throws IOException, InterruptedException, RefusedException {
        String errors = server().run(List.of("/core-service=management:read-boot-errors"))
                .orRefuse("WildFly has started with errors, and does not list them");
        if (namesOwnObject(errors, work)) {
            throw new RefusedException("WildFly has started with errors:\n" + errors.strip());
        }
        location.progress().accept("Warning: WildFly has started with errors in other parts. See "
                + home.log().getParent());
    }

    /** An application that the file lacks must not make each installation fail. If it ran, its ports tell. */
    boolean namesOwnObject(String bootErrors, Work work) {
        Stream<String> names = work.objects().stream().filter(object -> own.contains(object.id()))
                .map(object -> object.kind() == Kind.DATA_SOURCE ? Resources.poolName(object) : object.name());
        return Stream.concat(Stream.of(WildFlyObjects.ADAPTER), names)
                .anyMatch(name -> bootErrors.contains("=> \"" + name + "\")"));
    }
}
