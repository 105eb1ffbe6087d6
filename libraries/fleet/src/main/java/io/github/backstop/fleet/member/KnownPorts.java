// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.KnownPortRows.Row;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.RefusedPorts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.management.MBeanServer;

/**
 * Remembers which ports should run, so that one that has vanished is not taken for health. Readers never wait for the
 * database: they get what the last {@link #refresh} found. Thread safe.
 */
public final class KnownPorts {
    private static final Duration NOTED_EVERY = Duration.ofMinutes(1);
    /** After these, a new port's queues are left to the regular poll. They may never be readable. */
    private static final int EARLY_POLLS = 5;

    private final Ports ports;
    private final SharedDatabase database;
    private final RefusedPorts refused;
    private volatile Map<String, KnownPort> known = Map.of();
    private volatile Map<String, Row> own = Map.of();
    private volatile Map<String, QueueReport> queues = Map.of();
    private volatile boolean tried;
    private volatile boolean current;
    // guarded by this
    private final Map<String, Integer> earlyPolls = new HashMap<>();
    private Instant noted = Instant.MIN;

    KnownPorts(MBeanServer jmx, SharedDatabase database) {
        this.database = database;
        ports = new Ports(jmx);
        refused = new RefusedPorts(jmx);
    }

    /** Records this server's ports and refusals, and reads those of all. Without the database, it keeps what it has. */
    public synchronized void refresh() {
        refresh(ports.signals());
    }

    /** @param deployed this server's ports, as read a few seconds ago at most */
    public synchronized void refresh(List<PortSignals> deployed) {
        List<PortSignals> running = polled(deployed).stream().filter(port -> hasAdapter(port.view())).toList();
        // These are read again, because the refusal may be newer than that reading.
        ports.named(refusedHere()).stream().filter(KnownPorts::hasAdapter).forEach(port -> refused.remove(port.name()));
        try {
            if (!current) {
                known = read();
            }
            own = database.transaction(connection -> record(connection, running));
            known = read();
            current = true;
        } catch (JournalUnavailableException down) {
            current = false; // the journal reports its outage
        } finally {
            tried = true;
        }
    }

    /** A port whose adapter has stopped may be shown under a name that it will not have again. */
    private static boolean hasAdapter(PortView port) {
        return port.status().stoppedBy() != Stopper.ADAPTER_STOPPED;
    }

    private Map<String, KnownPort> read() {
        return database.transaction(KnownPortRows::all).stream()
                .collect(Collectors.toUnmodifiableMap(KnownPort::name, port -> port));
    }

    /** A port learns where its queues are from a poll, and a bad release may be gone before the first regular one. */
    private List<PortSignals> polled(List<PortSignals> deployed) {
        Set<String> unread = deployed.stream().filter(port -> port.input().isEmpty()).map(port -> port.view().name())
                .collect(Collectors.toSet());
        earlyPolls.keySet().retainAll(deployed.stream().map(port -> port.view().name()).collect(Collectors.toSet()));
        deployed.forEach(port -> earlyPolls.merge(port.view().name(), 1, Integer::sum));
        return unread.stream().anyMatch(port -> earlyPolls.get(port) <= EARLY_POLLS) ? ports.withQueues() : deployed;
    }

    private Map<String, Row> record(Connection connection, List<PortSignals> running) throws SQLException {
        String server = database.serverName();
        Map<String, Row> stored = KnownPortRows.ofServer(connection, server);
        // An operator has retired it through another server.
        own.values().stream().filter(row -> !row.refusal().isEmpty() && !stored.containsKey(row.port()))
                .forEach(row -> refused.remove(row.port()));
        Map<String, Row> wanted = wanted(stored, running);
        for (String port : stored.keySet()) {
            if (!wanted.containsKey(port)) {
                KnownPortRows.remove(connection, server, port);
            }
        }
        boolean due = noted.isBefore(Instant.now().minus(NOTED_EVERY));
        for (Row row : wanted.values()) {
            if (!row.equals(stored.get(row.port()))) {
                KnownPortRows.save(connection, server, row);
                due = true;
            }
        }
        if (due) {
            KnownPortRows.running(connection, server, running.stream().map(port -> port.view().name()).toList());
            noted = Instant.now();
        }
        return wanted;
    }

    /** A port that never ran is kept only while it is refused, because its name may be a guess. */
    private Map<String, Row> wanted(Map<String, Row> stored, List<PortSignals> running) {
        Map<String, Row> wanted = new TreeMap<>();
        stored.values().stream().filter(Row::hasRun).forEach(row -> wanted.put(row.port(), row.refused("")));
        running.forEach(port -> InheritedStops.formerNames(port.view()).forEach(wanted::remove));
        for (RefusedPorts.Refusal refusal : refused.list()) {
            wanted.put(refusal.port(), wanted.getOrDefault(refusal.port(), new Row(refusal.port(), refusal.bean(),
                    refusal.destination(), KnownPort.Queues.UNKNOWN, "", false))
                    .refused(ShortText.cut(refusal.reason())));
        }
        for (PortSignals port : running) {
            PortView view = port.view();
            wanted.put(view.name(), new Row(view.name(), view.application(), view.destination(),
                    port.input().isEmpty() ? rememberedQueues(view, stored) : KnownPort.Queues.of(port), "", true));
        }
        return wanted;
    }

    /** A new server that never reaches the queue manager must not hide what an earlier one has found. */
    private KnownPort.Queues rememberedQueues(PortView port, Map<String, Row> stored) {
        return Optional.ofNullable(stored.get(port.name())).filter(row -> row.destination().equals(port.destination()))
                .map(Row::queues).or(() -> Optional.ofNullable(known.get(port.name()))
                        .filter(other -> other.destination().equals(port.destination())).map(KnownPort::queues))
                .orElse(KnownPort.Queues.UNKNOWN);
    }

    /** Forgets the port. A server that still runs it records it again. Returns false if it was not known. */
    synchronized boolean retire(String port, List<PortSignals> deployed) {
        refresh(deployed);
        boolean found = database.exclusively(connection ->
                FleetRows.forgetWithLastPort(connection, port) + KnownPortRows.retire(connection, port)) > 0;
        refresh(deployed);
        return found;
    }

    /** Returns the ports by name. This server's refusals are among them even if the database is down. */
    Map<String, KnownPort> all() {
        Map<String, KnownPort> all = new TreeMap<>(known);
        for (RefusedPorts.Refusal refusal : current ? List.<RefusedPorts.Refusal>of() : refused.list()) {
            all.put(refusal.port(), new KnownPort(refusal.port(), refusal.bean(), refusal.destination(),
                    KnownPort.Queues.UNKNOWN, 1, Optional.empty(),
                    List.of(new KnownPort.Refusal(database.serverName(), ShortText.cut(refusal.reason())))));
        }
        return all;
    }

    /** Returns whether the last refresh reached the database, so that a port that is not known has been retired. */
    public boolean areCurrent() {
        return current;
    }

    /** Returns the ports that this server's adapters have refused. */
    public List<String> refusedHere() {
        return refused.list().stream().map(RefusedPorts.Refusal::port).sorted().toList();
    }

    /** Returns the ports that this server has run and lacks now; empty until the database has been tried. */
    public Optional<List<String>> missingHere(List<PortView> deployed) {
        Set<String> names = deployed.stream().map(PortView::name).collect(Collectors.toSet());
        return Optional.of(own.values().stream().filter(Row::hasRun).map(Row::port)
                .filter(port -> !names.contains(port)).toList()).filter(any -> tried);
    }

    /** Returns the figures of the ports that nobody runs, as far as another port can read them. */
    public Map<String, QueueReport> queues() {
        return queues;
    }

    public void queuesAre(Map<String, QueueReport> read) {
        queues = Map.copyOf(read);
    }
}
