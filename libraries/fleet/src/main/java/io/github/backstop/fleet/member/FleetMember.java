// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.FullHeap;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.CommandRows.Command;
import io.github.backstop.fleet.member.CommandRows.Result;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.RecentPorts;
import io.github.backstop.port.journal.KeptStops;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * This server's thread in the fleet. Each second it fetches its commands, and publishes what is new in the ports.
 * It reads the other servers' ports too: each second while somebody is looking, and otherwise less often.
 */
final class FleetMember implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);
    private static final Duration WATCHED = Duration.ofSeconds(30);
    private static final Duration MAX_AGE = Duration.ofSeconds(3);
    private static final Duration UNWATCHED_AGE = Duration.ofSeconds(5);
    /** A pass that takes longer counts as an outage of the database. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
     * @param gone each port's servers that fell silent
     * @param read by {@link System#nanoTime}
     */
    record Others(List<FleetServer> servers, List<PortReport> ports, Map<String, List<FleetServer>> gone,
            Map<String, FleetStop> stops, long read) { }

    private final String id;
    private final Ports ports;
    private final RecentPorts recent;
    private final SharedDatabase database;
    private final MBeanServer jmx;
    private final Flow flow;
    private final String console;
    private final KeptStops kept;
    private final ExecutorService threads = Executors.newCachedThreadPool(FleetMember::daemon);
    private final Semaphore wakeUp = new Semaphore(0);
    private final AtomicReference<CountDownLatch> nextPass = new AtomicReference<>(new CountDownLatch(1));
    private final Envelopes envelopes = new Envelopes();
    private final CommandRunner commands;
    private final CallRunner calls;
    private final QueueExchange queues;
    private final Thread thread = daemon(this::run);
    private volatile Map<String, FleetStop> stops = Map.of();
    private volatile boolean stopsAreRead;
    private volatile List<FleetServer> servers = List.of();
    private volatile Optional<Others> others = Optional.empty();
    private volatile long watchedUntil = System.nanoTime();
    private volatile long passBegan = System.nanoTime();
    private volatile String failure = "";
    private volatile boolean closed;

    // only the thread uses these
    private Map<String, PortReport> published = Map.of();
    private boolean publishedIsSure = true;
    private long nextReading = System.nanoTime();
    private boolean joined;

    FleetMember(String id, RecentPorts recent, SharedDatabase database, MBeanServer jmx, Flow flow, String console) {
        this.console = console;
        this.flow = flow;
        kept = new KeptStops(database.directory());
        this.id = id;
        this.recent = recent;
        ports = new Ports(jmx);
        this.database = database;
        this.jmx = jmx;
        commands = new CommandRunner(ports, threads, port -> {
            recent.changed(port);
            wakeUp.release();
        });
        calls = new CallRunner(id, database, jmx, envelopes, threads, recent);
        queues = new QueueExchange(database, threads);
    }

    QueueExchange queues() {
        return queues;
    }

    Envelopes envelopes() {
        return envelopes;
    }

    /** The threads must not inherit the identity of the request or deployment that starts them. */
    private static Thread daemon(Runnable task) {
        return DaemonThreads.detached("backstop-fleet", task);
    }

    void start() {
        thread.start();
    }

    /** Returns empty while the database is down. Waits only at the first look after a pause. */
    Optional<Others> others() {
        watchedUntil = System.nanoTime() + WATCHED.toNanos();
        if (problem().isEmpty() && others.filter(known -> !hasPassed(known.read(), MAX_AGE)).isEmpty()) {
            sync();
        }
        return problem().isEmpty() ? others : Optional.empty();
    }

    /** The same without waiting, and without asking for more frequent reads. */
    Optional<Others> recentOthers() {
        return others.filter(any -> problem().isEmpty());
    }

    /** As of the last pass. */
    List<FleetServer> servers() {
        return servers;
    }

    String problem() {
        return failure.isEmpty() && hasPassed(passBegan, PATIENCE) ? "The database does not answer." : failure;
    }

    private static boolean hasPassed(long since, Duration time) {
        return System.nanoTime() - since >= time.toNanos();
    }

    /** Waits for a pass that starts after this call. */
    void sync() {
        CountDownLatch pass = nextPass.get();
        wakeUp.release();
        try {
            if (!pass.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                others = Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        FullHeap.retrying(this::pass).run();
        boolean registered = register();
        try {
            FullHeap.retrying(this::passUntilClosed).run();
        } finally {
            threads.shutdown();
            if (registered) {
                unregister();
            }
        }
    }

    private void passUntilClosed() {
        try {
            while (!closed) {
                if (wakeUp.tryAcquire(pauseNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUp.drainPermits();
                }
                pass();
            }
            database.transaction(connection -> FleetRows.leave(connection, id));
        } catch (InterruptedException | JournalUnavailableException e) {
            // The others notice the silence.
        }
    }

    /** Ends when the published reading is too old, because other servers judge a stall by its counters. */
    private long pauseNanos() {
        if (!failure.isEmpty()) {
            return INTERVAL.toNanos();
        }
        long untilReading = Math.max(SHORTEST_PAUSE.toNanos(), nextReading - System.nanoTime());
        return Math.min(INTERVAL.toNanos(), untilReading);
    }

    private void pass() {
        CountDownLatch pass = nextPass.getAndSet(new CountDownLatch(1));
        passBegan = System.nanoTime();
        try {
            exchange();
            if (passBegan - watchedUntil < 0 || !joined
                    || others.filter(known -> !hasPassed(known.read(), UNWATCHED_AGE)).isEmpty()) {
                others = Optional.of(database.transaction(this::readOthers));
            }
            queues.ask(others.map(Others::ports).orElse(List.of()));
            if (!joined) {
                FleetMessage.JOINED.log(database.serverName());
            }
            joined = true;
            failure = "";
        } catch (RuntimeException | Error e) {
            Sentence reason = e instanceof JournalUnavailableException down ? down.sentence() : Sentence.ofException(e);
            if (failure.isEmpty()) {
                FleetMessage.CUT_OFF.log(reason.whole());
            }
            joined = false;
            failure = reason.plain();
        } finally {
            pass.countDown();
        }
    }

    private Others readOthers(Connection connection) throws SQLException {
        List<FleetServer> all = FleetRows.servers(connection);
        return new Others(all, FleetRows.ofOthers(connection, id),
                FleetRows.byPort(connection, FleetServer.gone(all)), stops, System.nanoTime());
    }

    private void exchange() {
        Map<Command, Result> results = commands.results(); // first, so that no result is ahead of its port's row
        results.keySet().forEach(command -> recent.changed(command.port()));
        List<PortView> views = recent.get().views();
        nextReading = recent.expiry();
        Map<String, PortReport> current = views.stream().map(flow::report)
                .collect(Collectors.toMap(PortReport::port, report -> report, (first, second) -> first));
        boolean sure = publishedIsSure;
        publishedIsSure = false; // a commit can succeed and its answer get lost
        database.transaction(connection -> {
            boolean known = FleetRows.heartbeat(connection, id, database.serverName(), envelopes.publicKey(),
                    Releases.running(jmx, console), ports.orphans());
            publish(connection, known && sure, current);
            CommandRows.answer(connection, id, results);
            FleetRows.forgetGone(connection, database.serverName());
            return null;
        });
        published = current;
        publishedIsSure = true;
        commands.written(results);
        // The rows are committed by now, so a stop is either among those read here, or sends this server a command.
        List<Command> open = database.transaction(connection -> {
            stops = InheritedStops.takeOver(connection, views);
            servers = FleetRows.servers(connection);
            if (!CallRows.open(connection, id).isEmpty()) {
                calls.wake();
            }
            queues.answerDue(connection);
            return CommandRows.open(connection, id);
        });
        stopsAreRead = true;
        kept.keep(stops.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, stop -> stop.getValue().operator())));
        commands.obey(open, stops, views);
    }

    private void publish(Connection connection, boolean changesOnly, Map<String, PortReport> current)
            throws SQLException {
        Map<String, PortReport> known = changesOnly ? published : Map.of();
        if (!changesOnly) {
            FleetRows.withdrawAll(connection, id);
        }
        List<String> gone = known.keySet().stream().filter(port -> !current.containsKey(port)).toList();
        List<PortReport> news = current.values().stream().filter(port -> !port.equals(known.get(port.port()))).toList();
        FleetRows.withdraw(connection, id, gone);
        FleetRows.publish(connection, id, news);
    }

    private boolean register() {
        FleetMXBean answers = port -> stopsAreRead
                ? Optional.ofNullable(stops.get(port)).map(FleetStop::operator).orElse("") : kept.stoppedBy(port);
        try {
            jmx.registerMBean(new StandardMBean(answers, FleetMXBean.class, true), new ObjectName(FleetMXBean.NAME));
            return true;
        } catch (JMException e) {
            FleetMessage.NOT_REGISTERED.log(e);
            return false;
        }
    }

    private void unregister() {
        try {
            jmx.unregisterMBean(new ObjectName(FleetMXBean.NAME));
        } catch (JMException ignored) {
            // somebody else has removed it
        }
    }

    @Override
    public void close() {
        closed = true;
        wakeUp.release();
        try {
            thread.join(PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
