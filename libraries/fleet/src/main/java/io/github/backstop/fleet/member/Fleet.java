// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.CommandRows.Answer;
import io.github.backstop.fleet.member.CommandRows.Command;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.OtherPorts;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.RecentPorts;
import io.github.backstop.port.status.Condition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;

/**
 * Shows, starts and stops the ports of all servers that share the journal's database. With the embedded database, or
 * while the shared one is down, the fleet is this server alone. Thread safe.
 */
public final class Fleet implements OtherPorts, AutoCloseable {
    /** Below the usual timeout of a proxy. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String id = UUID.randomUUID().toString();
    private final Ports ports;
    private final RecentPorts recent;
    private final SharedDatabase database;
    private final Optional<FleetMember> member;
    private final ReleaseGuard guard;
    private final MBeanServer guarded;
    private final MBeanServer mbeans;
    private final KnownPorts known;
    private final Flow flow;
    private final MBeanServer jmx;
    private final String console;

    /** For a Spring Boot application, which has neither a console nor XA. */
    public Fleet(MBeanServer jmx, SharedDatabase database) {
        this(jmx, database, Releases.NONE);
    }

    /** @param console the release of this server's console */
    public Fleet(MBeanServer jmx, SharedDatabase database, String console) {
        this.jmx = jmx;
        this.console = console;
        this.database = database;
        ports = new Ports(jmx);
        recent = new RecentPorts(ports, System::nanoTime);
        known = new KnownPorts(jmx, database);
        flow = new Flow(ports);
        member = database.isShared() ? Optional.of(new FleetMember(id, recent, database, jmx, flow, console))
                : Optional.empty();
        guard = new ReleaseGuard(console);
        guarded = guard.around(jmx, database.serverName());
        mbeans = member.map(self -> RelayedMBeans.of(id, guarded, database, self, guard, Optional.empty()))
                .orElse(guarded);
        member.ifPresent(FleetMember::start);
    }

    /** Returns this server's MBeans, in which an exact name also reaches a port that only other servers have. */
    public MBeanServer mbeans() {
        return mbeans;
    }

    /** Returns the way to a port on the server with this name or id, or else on any that has it. */
    public Ports portsOf(Optional<String> server, String port) {
        if (server.isEmpty()) {
            return new Ports(mbeans);
        }
        return portsOn(chosen(servers(port).stream().map(ServerPort::server).toList(), server.get(), port));
    }

    /** Returns the way to the ports of this one server. */
    public Ports portsOn(FleetServer server) {
        return new Ports(isSelf(server) ? guarded
                : RelayedMBeans.of(id, mbeans, database, member.orElseThrow(), guard, Optional.of(server)));
    }

    public PortSurvey survey() {
        return new PortSurvey(jmx, id, member.map(self -> new CallRelay(database, self.envelopes())));
    }

    /** Returns why this server's journal is not open, or an empty sentence. */
    public Sentence journalProblem() {
        return database.problem();
    }

    public boolean isSelf(FleetServer server) {
        return server.id().equals(id);
    }

    @Override
    public List<String> portsElsewhere() {
        return view(List.of()).ports().stream().map(FleetPort::name).toList();
    }

    /** Returns whether no other server has a port that this one lacks. */
    public boolean hasEveryPort() {
        return Set.copyOf(ports.names()).containsAll(portsElsewhere());
    }

    @Override
    public boolean mayRead(String queue, UnaryOperator<String> baseName) {
        return !known.areCurrent() || known.all().values().stream().anyMatch(port -> port.reads(queue, baseName));
    }

    @Override
    public Map<String, StandIn> standIns() {
        List<PortView> own = recent.get().views();
        return recentView(own).standIns(own);
    }

    @Override
    public List<String> gaps() {
        FleetView view = view();
        if (!view.problem().isEmpty()) {
            return List.of("The other servers cannot be reached, so this covers only " + view.self() + ".");
        }
        Set<String> readable = view.standIns(List.of()).keySet();
        return view.missing().stream().filter(port -> !readable.contains(port.name())).map(port -> "No server runs "
                + port.name() + ", and no other port is known to reach its queues, so its messages may be left out.")
                .toList();
    }

    /** Returns what the servers that have these ports say about their queues. A port without an answer is missing. */
    public Map<String, QueueReport> queuesElsewhere(Set<String> names) {
        Map<String, QueueReport> reports = new TreeMap<>();
        member.filter(self -> !names.isEmpty()).ifPresent(self -> reports.putAll(self.queues().of(names, () -> {
            self.sync();
            return self.problem().isEmpty();
        })));
        reports.keySet().retainAll(names);
        return reports;
    }

    /** Sets how this server answers {@link #queuesElsewhere}. The reader may wait for a queue manager. */
    public void reportQueuesWith(Function<Set<String>, Map<String, QueueReport>> reader) {
        member.ifPresent(self -> self.queues().answerWith(reader));
    }

    /** Returns whether other servers can be known at all. */
    public boolean isShared() {
        return member.isPresent();
    }

    public FleetView view() {
        return view(ports.list());
    }

    /** @param own this server's ports, which are newer than what it has published */
    public FleetView view(List<PortView> own) {
        return view(own, member.flatMap(FleetMember::others));
    }

    /** Returns a view in which the ports may be some seconds old. Never waits for the database. */
    public FleetView recentView() {
        return recentView(recent.get().views());
    }

    public FleetView recentView(List<PortView> own) {
        return view(own, member.flatMap(FleetMember::recentOthers));
    }

    private FleetView view(List<PortView> own, Optional<FleetMember.Others> others) {
        Map<String, List<PortReport>> reports = Stream.concat(own.stream().map(flow::report),
                others.stream().flatMap(read -> read.ports().stream()))
                .collect(Collectors.groupingBy(PortReport::port, TreeMap::new, Collectors.toList()));
        Map<String, FleetStop> stops = others.map(FleetMember.Others::stops).orElse(Map.of());
        Map<String, List<FleetServer>> gone = others.map(FleetMember.Others::gone).orElse(Map.of());
        Map<String, KnownPort> remembered = known.all();
        boolean complete = others.isPresent() || member.isEmpty();
        // Without the database, another server may well run what this one lacks.
        List<FleetPort> missing = remembered.values().stream().filter(port -> !reports.containsKey(port.name())
                && (complete || known.refusedHere().contains(port.name())))
                .map(port -> FleetPort.missing(port, Optional.ofNullable(stops.get(port.name())),
                        gone.getOrDefault(port.name(), List.of()))).toList();
        return new FleetView(database.serverName(),
                others.map(FleetMember.Others::servers).orElseGet(() -> List.of(self())),
                reports.entrySet().stream().map(port -> FleetPort.of(port.getValue(),
                        Optional.ofNullable(stops.get(port.getKey())),
                        Optional.ofNullable(remembered.get(port.getKey())).filter(any -> complete),
                        gone.getOrDefault(port.getKey(), List.of()))).toList(),
                missing, complete ? "" : problem());
    }

    /** Returns the condition of each port that this server has or should have. Never waits for the database. */
    public Map<String, Condition> conditionsHere(List<PortView> own) {
        Map<String, Condition> conditions = new TreeMap<>();
        known.missingHere(own).orElse(List.of()).forEach(port -> conditions.put(port, Condition.MISSING));
        known.refusedHere().forEach(port -> conditions.put(port, Condition.REFUSED));
        own.forEach(port -> conditions.put(port.name(), port.conditionWith(flow.stall(port))));
        return conditions;
    }

    /** Returns the reading of this server's ports that the periodic work shares. */
    public RecentPorts recentPorts() {
        return recent;
    }

    public KnownPorts known() {
        return known;
    }

    public Flow flow() {
        return flow;
    }

    /** Forgets the port on the servers that no longer have it, and returns what that has changed. */
    public String retire(String port) {
        recent.changed(port);
        if (!known.retire(port, recent.get().ports())) {
            throw new NoSuchElementException("No server has run a port " + port + ", or it is retired already.");
        }
        return view(ports.named(List.of(port))).ports().stream().anyMatch(running -> running.name().equals(port))
                ? port + " is still deployed, so it stays listed. It is no longer expected on the servers that lack it."
                : port + " is retired. Its messages stay on their queues.";
    }

    /** Returns the servers as last read, without their ports. Never waits for the database. */
    public FleetView lastKnownServers() {
        return new FleetView(database.serverName(), member.map(FleetMember::servers).orElseGet(() -> List.of(self())),
                List.of(), List.of(), member.map(FleetMember::problem).orElse(""));
    }

    private FleetServer self() {
        return new FleetServer(id, database.serverName(), FleetServer.Presence.PRESENT, Instant.now(),
                Releases.running(jmx, console), ports.orphans());
    }

    private String problem() {
        return member.map(FleetMember::problem).filter(text -> !text.isEmpty()).orElse("The database is slow.");
    }

    /** Returns the port on each server that has it, also on those that have gone. */
    public List<ServerPort> servers(String port) {
        List<String> name = List.of(port);
        List<ServerPort> servers = servers(name, ports.named(name)).get(port);
        if (servers.isEmpty() && !known.all().containsKey(port)) {
            throw new NoSuchPortException(port);
        }
        return servers;
    }

    /** The same for several ports in one query. Those that this server has are among {@code own}. */
    public Map<String, List<ServerPort>> servers(List<String> names, List<PortView> own) {
        FleetServer self = self();
        Map<String, ServerPort> here = new HashMap<>();
        own.stream().map(flow::report).forEach(port -> here.put(port.port(),
                new ServerPort(self, port.condition(), port.reason(), port.stall(), port.figures())));
        Map<String, List<ServerPort>> published = published(names);
        Map<String, List<ServerPort>> servers = new TreeMap<>();
        for (String port : names) {
            Stream<ServerPort> others = published.getOrDefault(port, List.of()).stream()
                    .filter(row -> !isSelf(row.server()));
            servers.put(port, Stream.concat(Stream.ofNullable(here.get(port)), others)
                    .sorted(Comparator.comparing(row -> row.server().name())).toList());
        }
        return servers;
    }

    private Map<String, List<ServerPort>> published(List<String> names) {
        if (names.isEmpty() || member.filter(one -> one.problem().isEmpty()).isEmpty()) {
            return Map.of();
        }
        try {
            return database.transaction(connection -> FleetRows.ofPorts(connection, names));
        } catch (JournalUnavailableException down) {
            return Map.of(); // the view says that the other servers are missing
        }
    }

    /** Carries out the command on all servers, and returns the outcome by port. The fleet must be shared. */
    public Map<String, CommandOutcome> everywhere(PortCommand verb, List<String> names, String operator) {
        return send(verb, names, Optional.empty(), operator);
    }

    /** Carries out the command on the server with this name or id. This server needs no database for that. */
    public CommandOutcome on(String server, PortCommand verb, String port, String operator) {
        if (server.equals(id) || (server.equals(database.serverName()) && !hasNamesake())) {
            Command command = new Command(id, ports.view(port).name(), verb, operator);
            CommandRows.Result result = CommandRunner.run(ports, command);
            recent.changed(port);
            return CommandOutcome.of(port, List.of(new Answer(port, self(), Optional.of(result))), 1, "");
        } else if (!isShared()) {
            throw new NoSuchElementException("This console knows only the server " + database.serverName() + ".");
        }
        return send(verb, List.of(port), Optional.of(server), operator).get(port);
    }

    private boolean hasNamesake() {
        return view(List.of()).servers().stream()
                .anyMatch(other -> other.answers() && other.name().equals(database.serverName())
                        && !other.id().equals(id));
    }

    private Map<String, CommandOutcome> send(PortCommand verb, List<String> names, Optional<String> server,
            String operator) {
        FleetMember self = member.orElseThrow();
        if (self.problem().isEmpty()) {
            self.sync(); // publishes a port that has just been deployed
        }
        if (!self.problem().isEmpty()) {
            throw new PortRefusedException("Nothing was changed, because the other servers cannot be reached. Start "
                    + "or stop the port on each server's own console. " + self.problem());
        }
        String request = UUID.randomUUID().toString();
        Map<String, Integer> asked = database.exclusively(connection -> {
            Map<String, Integer> counts = new HashMap<>();
            for (String port : new TreeSet<>(names)) {
                counts.put(port, send(connection, new Command(request, port, verb, operator), server));
            }
            return counts;
        });
        self.sync();
        List<Answer> answers = await(request);
        self.sync(); // the page that follows shows the result
        String closing = server.isEmpty() && verb == PortCommand.STOP
                ? "It stays stopped on a server that starts later." : "";
        return asked.keySet().stream().collect(Collectors.toMap(port -> port, port -> CommandOutcome.of(port,
                answers.stream().filter(answer -> answer.port().equals(port)).toList(), asked.get(port), closing)));
    }

    /** Returns the number of servers that it is for. */
    private static int send(Connection connection, Command command, Optional<String> server) throws SQLException {
        List<FleetServer> servers = FleetRows.ofPort(connection, command.port()).stream().map(ServerPort::server)
                .toList();
        if (servers.isEmpty()) {
            throw new NoSuchPortException(command.port());
        } else if (server.isPresent()) {
            servers = List.of(chosen(servers, server.get(), command.port()));
        } else {
            CommandRows.remember(connection, command);
        }
        CommandRows.send(connection, command, servers);
        return servers.size();
    }

    private static FleetServer chosen(List<FleetServer> servers, String name, String port) {
        List<FleetServer> named = servers.stream().filter(one -> one.name().equals(name) || one.id().equals(name))
                .toList();
        List<FleetServer> present = named.stream().filter(FleetServer::answers).toList();
        if (named.isEmpty()) {
            throw new NoSuchElementException("No server " + name + " has the port " + port + ".");
        } else if (present.size() != 1) {
            throw new PortRefusedException(present.isEmpty() ? "Server " + name + " has gone."
                    : present.size() + " servers are called " + name + ". Choose one by its id: "
                            + present.stream().map(FleetServer::id).collect(Collectors.joining(", ")));
        }
        return present.get(0);
    }

    private List<Answer> await(String request) {
        long deadline = System.nanoTime() + ANSWER_TIME.toNanos();
        while (true) {
            List<Answer> answers = database.transaction(connection -> CommandRows.answers(connection, request));
            if (answers.stream().noneMatch(answer -> answer.result().isEmpty() && answer.server().answers())
                    || System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                return answers;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        member.ifPresent(FleetMember::close);
    }
}
