// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.QueueSignal;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.port.management.ScannedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps one queue's rows up to date. It reads on from the last message that it knows of each priority, and looks for
 * {@link Departures}. It reads the whole queue from time to time, or if that leaves too much unexplained. Only the
 * indexer's thread updates it.
 */
public final class TrackedQueue {
    private static final Duration FULL_SCAN_INTERVAL = Duration.ofMinutes(30);
    private static final Duration LATE_CAUSES = Duration.ofSeconds(3);
    /** A rollback can put a message between known ones, so each look reads a queue of up to this depth whole. */
    private static final int SHALLOW = 100;
    /** A deeper one is read whole at this pace on average. */
    private static final Duration FOR_EACH_MESSAGE = Duration.ofSeconds(1);
    /** Unless somebody waits for one, full scans are this many times their own duration apart. */
    private static final int REST_FACTOR = 4;
    /** A message that has left unseen justifies reading this many that stay. */
    private static final int READS_FOR_EACH_DEPARTURE = 25;
    /** A whole read gets about this many messages in a round trip, and a read of the arrivals only one. */
    private static final int READ_AHEAD = 25;

    private final IndexContext context;
    private final Denials denials = new Denials();
    private final AtomicBoolean expired = new AtomicBoolean();
    private volatile FailureQueue queue;
    private volatile PortQueues reader;
    private volatile Optional<Instant> checkedAt = Optional.empty();
    private volatile String problem = "";
    private volatile boolean causesMissing;
    private volatile int departed;
    private final Departures departures;
    private final PriorityRows priorities = new PriorityRows();
    private RowFactory rows;
    private Instant lookedAt = Instant.MIN;
    /** The watch's reading at the last look, if that left nothing to do. */
    private Optional<QueueSignal> settled = Optional.empty();
    /** The rows from this number on are read again when their causes are due. */
    private int withoutCause = Integer.MAX_VALUE;
    private Instant causesDue = Instant.MAX;
    private Instant fullScanDue = Instant.MIN;
    private Instant comparedAt = Instant.MIN;
    private Instant restUntil = Instant.MIN;

    TrackedQueue(FailureQueue queue, IndexContext context) {
        this.context = context;
        departures = new Departures(queue.key(), context);
        describe(queue, queue.users());
    }

    /** Other candidates may mean other origins, so every row is made again. */
    void describe(FailureQueue described, List<PortQueues> allPorts) {
        if (!described.equals(queue)) {
            queue = described;
            reader = described.users().get(0);
            rows = new RowFactory(described);
            fullScanDue = Instant.MIN;
        }
        if (rows.origins().consider(allPorts)) {
            fullScanDue = Instant.MIN;
        }
    }

    /** Returns whether the watch's reading shows a change, or something else is to be read. */
    boolean needsLook(Optional<QueueSignal> reading, Instant now) {
        return checkedAt.isEmpty() || expired.get() || isFullScanDue(now) || !now.isBefore(causesDue)
                || reading.filter(found -> settled.filter(known -> isUnchanged(known, found)).isEmpty()).isPresent();
    }

    private boolean isUnchanged(QueueSignal known, QueueSignal found) {
        return found.equals(known) || (found.depth() == size() - departed
                && (found.depth() == 0 || Objects.equals(found.oldest(), known.oldest())));
    }

    private boolean isFullScanDue(Instant now) {
        return !now.isBefore(fullScanDue) || (causesMissing && context.journal().status().available());
    }

    /** The watch has seen no change, which is proof only for an empty queue. */
    void confirm(QueueSignal reading) {
        if (size() == 0) {
            checkedAt = checkedAt.map(known -> known.isAfter(reading.sampledAt()) ? known : reading.sampledAt());
        }
    }

    /** Tries each user's credentials, since only some may browse a shared queue. */
    void update(SessionGroup sessions, Optional<QueueSignal> reading, boolean urgent) {
        lookedAt = context.clock().instant();
        Set<String> tried = new HashSet<>();
        String refusal = "";
        for (PortQueues user : Stream.concat(Stream.of(reader), queue.users().stream()).toList()) {
            String request = user.route().sessionKey() + queue.nameFor(user);
            if (tried.add(request)) {
                refusal = denials.of(request, context.clock().instant()).filter(denial -> !urgent)
                        .orElseGet(() -> updateAs(user, request, sessions, urgent));
                if (refusal.isEmpty()) {
                    reader = user;
                    break;
                }
            }
        }
        problem = refusal;
        settled = reading.filter(any -> problem.isEmpty()
                && checkedAt.filter(at -> !at.isBefore(lookedAt)).isPresent());
    }

    /** Returns the refusal; empty if there was none. */
    private String updateAs(PortQueues user, String request, SessionGroup sessions, boolean urgent) {
        String refusal = "";
        try {
            update(sessions.of(user.route()), queue.nameFor(user), urgent);
        } catch (PortRefusedException e) {
            refusal = e.getMessage();
        }
        denials.ended(request, refusal, context.clock().instant());
        return refusal;
    }

    private void update(QueueSession session, String name, boolean urgent) {
        Instant start = context.clock().instant();
        int depth = session.depth(name);
        if (expired.getAndSet(false)) {
            fullScanDue = Instant.MIN;
        }
        boolean mayScan = urgent || depth == 0 || !start.isBefore(restUntil);
        if ((isFullScanDue(start) && mayScan) || !readChanges(session, name, depth, urgent)) {
            if (!mayScan) {
                return;
            }
            session.seek(name, "");
            rows.forgetCauses();
            departed = 0;
            scan(session, name, depth, true);
            Instant end = context.clock().instant();
            restUntil = end.plus(Duration.between(start, end).multipliedBy(REST_FACTOR));
        }
        checkedAt = Optional.of(context.clock().instant());
    }

    /** Returns false if the whole queue has to be read. The depth may have changed meanwhile. */
    private boolean readChanges(QueueSession session, String name, int depth, boolean urgent) {
        if (depth == 0 || size() - depth > depth) {
            departed = 0;
            return size() == 0;
        }
        if (!scan(session, name, depth, false)) {
            return false;
        }
        int now = size() == depth ? depth : session.depth(name);
        if (size() < Math.min(depth, now)) {
            return false;
        }
        if (size() > now) {
            departures.find(session, name, now);
        }
        departed = Math.max(0, size() - Math.max(depth, now));
        return departed == 0 || (!urgent && (long) departed * READS_FOR_EACH_DEPARTURE < depth);
    }

    /**
     * Unless it reads all, this reads from the front, and from the last known message of each priority, up to the next
     * known message of another. Returns false if so many have left that reading all would cost less.
     */
    private boolean readArrivals(QueueScan scan, QueueSession session, String name, int depth) {
        BitSet known = context.index().onQueue(queue.key());
        if (!context.clock().instant().isBefore(causesDue)) {
            known.clear(takeCausesDue(), Integer.MAX_VALUE);
        }
        session.seek(name, "");
        boolean manyAreNew = (long) (depth - known.cardinality()) * READ_AHEAD > depth;
        // A wrapped queue has been read whole for its depth.
        if (depth <= SHALLOW || queue.isWrapped() || manyAreNew || isComparisonDue(depth)) {
            comparedAt = context.clock().instant();
            scan.compareAll(session, name, depth, known);
            scan.removeUnseen();
            return true;
        }
        Predicate<ScannedMessage> isKnown =
                message -> context.index().numberOf(queue.key(), message.name()).filter(known::get).isPresent();
        List<Integer> knownPriorities = priorities.priorities();
        scan.readUntil(session, name, depth, isKnown);
        int left = depth;
        for (int priority : knownPriorities) {
            int row = priorities.last(priority, known);
            while (row >= 0 && departures.removeIfGone(row, session, name)) {
                if (--left == 0) {
                    return false;
                }
                known.clear(row);
                row = priorities.last(priority, known);
            }
            if (row >= 0) {
                scan.readUntil(session, name, depth, isKnown.and(message -> message.priority() != priority));
            }
        }
        return true;
    }

    private boolean isComparisonDue(int depth) {
        return !context.clock().instant().isBefore(comparedAt.plus(FOR_EACH_MESSAGE.multipliedBy(depth)));
    }

    private int takeCausesDue() {
        int first = withoutCause;
        withoutCause = Integer.MAX_VALUE;
        causesDue = Instant.MAX;
        return first;
    }

    /** Returns false if it has given up. */
    private boolean scan(QueueSession session, String name, int depth, boolean full) {
        int firstNew = context.index().arrivals();
        QueueScan scan = new QueueScan(queue.key(), rows, priorities, context);
        boolean complete = true;
        try {
            if (full) {
                scan.readAll(session, name, depth);
            } else {
                complete = readArrivals(scan, session, name, depth);
            }
        } finally {
            causesMissing |= scan.journalFailed();
        }
        Instant now = context.clock().instant();
        if (full) {
            scan.removeUnseen();
            causesMissing = scan.journalFailed();
            fullScanDue = now.plus(FULL_SCAN_INTERVAL);
            comparedAt = now;
            takeCausesDue();
        }
        if (scan.causeMissing() && full) {
            fullScanDue = now.plus(LATE_CAUSES);
        } else if (scan.causeMissing() && firstNew < withoutCause) {
            withoutCause = firstNew;
            causesDue = now.plus(LATE_CAUSES);
        }
        return complete;
    }

    /** Makes the next pass read every message and its cause again. */
    public void expire() {
        expired.set(true);
    }

    void forget() {
        context.index().onQueue(queue.key()).stream().forEach(context.index()::remove);
    }

    public FailureQueue queue() {
        return queue;
    }

    /** Returns a port that may browse it. */
    public PortQueues reader() {
        return reader;
    }

    /** Returns the queue's name for {@link #reader}. */
    public String readerName() {
        return queue.nameFor(reader);
    }

    public int size() {
        return context.index().onQueue(queue.key()).cardinality();
    }

    /** Returns how many of its rows are of messages that have left, without its being known which. */
    public int departed() {
        return departed;
    }

    Instant lookedAt() {
        return lookedAt;
    }

    public Optional<Instant> checkedAt() {
        return checkedAt;
    }

    /** Returns why the last attempt to read it failed; empty if it succeeded. */
    public String problem() {
        return problem;
    }

    boolean causesMissing() {
        return causesMissing;
    }

    /** Returns whether the privacy file hides the message's port or, if that is unknown, a port that it may have. */
    public boolean hides(IndexedMessage row) {
        Privacy privacy = Privacy.ofThisServer();
        return row.message().port().isEmpty() ? privacy.hidesAnyPort() : privacy.hides(row.message().port());
    }
}
