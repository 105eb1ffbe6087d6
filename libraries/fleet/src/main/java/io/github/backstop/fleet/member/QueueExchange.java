// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Brings the queue figures of a port to the servers that lack it. One server reads the queues for all, and only while
 * somebody is looking, so the cost does not grow with the number of servers. Thread safe.
 */
final class QueueExchange {
    private static final Duration WATCHED = Duration.ofSeconds(15);
    /** A page waits this long for the first answer, which takes the other server a pass and a look at its queues. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(100);

    /** Both by {@link System#nanoTime}. */
    private record Interest(long since, long last) {
    }

    private final SharedDatabase database;
    private final Executor threads;
    private final Map<String, Interest> wanted = new ConcurrentHashMap<>();
    private final AtomicBoolean answering = new AtomicBoolean();
    private volatile Map<String, QueueReport> reports = Map.of();
    private volatile Function<Set<String>, Map<String, QueueReport>> source = ports -> Map.of();
    private volatile boolean failing;

    QueueExchange(SharedDatabase database, Executor threads) {
        this.database = database;
        this.threads = threads;
    }

    void answerWith(Function<Set<String>, Map<String, QueueReport>> reader) {
        source = reader;
    }

    /**
     * Returns what is known, by port. Waits only at the first look after a pause.
     *
     * @param pass waits for the fleet's next pass, and returns whether the database answers
     */
    Map<String, QueueReport> of(Set<String> ports, BooleanSupplier pass) {
        long now = System.nanoTime();
        ports.forEach(port -> wanted.merge(port, new Interest(now, now),
                (known, fresh) -> new Interest(known.since(), now)));
        while (ports.stream().anyMatch(this::isAwaited) && !Thread.currentThread().isInterrupted()
                && pass.getAsBoolean()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return reports;
    }

    private boolean isAwaited(String port) {
        Interest interest = wanted.get(port);
        return !reports.containsKey(port) && interest != null
                && System.nanoTime() - interest.since() < FIRST_ANSWER.toNanos();
    }

    /** Asks for the ports that somebody is looking at. Only the fleet's thread calls it. */
    void ask(List<PortReport> others) {
        wanted.values().removeIf(interest -> System.nanoTime() - interest.last() > WATCHED.toNanos());
        // All who ask choose the same server, and one on which the port runs can reach its queue manager.
        SortedMap<String, String> servers = new TreeMap<>();
        others.stream().filter(report -> wanted.containsKey(report.port()))
                .sorted(Comparator.comparing((PortReport report) -> Rank.of(report.condition())).reversed()
                        .thenComparing(PortReport::server))
                .forEach(report -> servers.putIfAbsent(report.port(), report.server()));
        Map<String, QueueReport> read = new HashMap<>();
        try {
            if (!servers.isEmpty()) {
                read.putAll(database.transaction(connection -> {
                    QueueRows.ask(connection, servers);
                    return QueueRows.read(connection);
                }));
            }
        } finally {
            read.keySet().retainAll(servers.keySet());
            reports = Map.copyOf(read);
        }
    }

    /** Begins to answer the other servers, if they ask. It joins a transaction, so idle servers need none for it. */
    void answerDue(Connection connection) throws SQLException {
        List<String> due = QueueRows.due(connection, database.serverName());
        if (!due.isEmpty() && answering.compareAndSet(false, true)) {
            threads.execute(() -> answer(Set.copyOf(due))); // a silent queue manager must not cost a heartbeat
        }
    }

    private void answer(Set<String> ports) {
        try {
            SortedMap<String, QueueReport> answers = new TreeMap<>(source.apply(ports));
            database.transaction(connection -> {
                QueueRows.answer(connection, answers);
                return null;
            });
            failing = false;
        } catch (JournalUnavailableException down) {
            // The fleet's thread reports the outage, and the question is asked again.
        } catch (RuntimeException e) {
            if (!failing) {
                FleetMessage.QUEUES_NOT_REPORTED.log(e);
            }
            failing = true;
        } finally {
            answering.set(false);
        }
    }
}
