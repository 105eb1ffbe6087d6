// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Follows the messages that a job resends to one queue. It keeps the job from running far ahead of the consumers, so
 * that the rest stay where they are if the fault is not fixed, or comes back. Only the job's thread uses it.
 */
final class ResendFollower {
    static final Duration POLL = Duration.ofMillis(100);
    /** Limits the memory while nothing consumes. Further messages stay counted as waiting. */
    static final int MOST_FOLLOWED = 20_000;

    /** The first messages, of which half may not fail; later, the length of a run of failures. */
    private static final int TRIAL = 10;
    /** How many messages may wait on the target. */
    private static final int WINDOW = 100;
    /** How long a consumer that this server cannot see gets to report a failure. */
    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int REST_FACTOR = 4;

    private final String target;
    private final JobProgress progress;
    private final ResendEvidence evidence;
    private final TargetPorts consumers;
    private final InstantSource clock;
    private final LongSupplier nanos;
    private final boolean mayStop;
    private final Set<JobItem> waiting = new LinkedHashSet<>();
    /** With the time at which each was first missed on the target. */
    private final Map<JobItem, Instant> taken = new LinkedHashMap<>();
    /** Sent by an earlier run, and not yet looked for on their source. */
    private final Set<JobItem> adopted = new HashSet<>();
    /** The latest, because a slow consumer on another server may still fail them. */
    private final Deque<JobItem> processed = new ArrayDeque<>();
    /** The place of each followed message among those that this run has sent. */
    private final Map<JobItem, Integer> order = new HashMap<>();
    private final BitSet failedPlaces = new BitSet();
    private int sent;
    private int processedCount;
    private int failedCount;
    private Phase phase = Phase.SENDING;
    private Instant lastNews;
    private long nextLook;
    private Optional<String> verdict = Optional.empty();

    private enum Phase {
        SENDING,
        /** Waits until the first messages have an outcome. */
        TRIAL,
        /** Waits until half of the window is free. */
        WINDOW_FULL,
        /** Nothing consumes, so waiting would tell nothing. */
        UNCHECKED
    }

    ResendFollower(String target, JobProgress progress, ResendEvidence evidence, InstantSource clock,
            LongSupplier nanos) {
        this.target = target;
        this.progress = progress;
        this.evidence = evidence;
        this.clock = clock;
        this.nanos = nanos;
        nextLook = nanos.getAsLong();
        consumers = evidence.consumers();
        mayStop = progress.job().targets().getOrDefault(target, 0) > TRIAL;
        lastNews = clock.instant();
    }

    void sent(JobItem item) {
        if (waiting.size() < MOST_FOLLOWED) {
            waiting.add(item);
            order.put(item, sent);
        }
        sent++;
        if (mayStop && phase == Phase.SENDING && (sent == TRIAL || waiting.size() >= WINDOW)) {
            phase = sent == TRIAL ? Phase.TRIAL : Phase.WINDOW_FULL;
        }
    }

    /** Follows a message that an earlier run sent. Its failure does not stop this run. */
    void adopt(JobItem item) {
        waiting.add(item);
        adopted.add(item);
    }

    /** Returns how many messages may be sent before {@link #mustWait} has to be asked again. */
    int room() {
        if (!mayStop || phase == Phase.UNCHECKED) {
            return Integer.MAX_VALUE;
        }
        return Math.max(1, sent < TRIAL ? TRIAL - sent : WINDOW - waiting.size());
    }

    boolean mustWait() {
        return phase == Phase.TRIAL || phase == Phase.WINDOW_FULL;
    }

    /** Returns the reason to stop, if there is one. */
    Optional<String> verdict() {
        return verdict;
    }

    String note() {
        return switch (phase) {
            case SENDING -> "";
            case TRIAL -> "Waiting for the first " + TRIAL + " messages to be processed.";
            case WINDOW_FULL -> "Waiting for the consumers of " + target + " to catch up.";
            case UNCHECKED -> "Nothing processed the messages on " + target + " in time, so the job went on without "
                    + "that check.";
        };
    }

    void beginWait() {
        lastNews = clock.instant();
    }

    /** Returns whether messages are without an outcome, and may get one soon. */
    boolean expectsNews() {
        return !taken.isEmpty() || (!waiting.isEmpty()
                && !clock.instant().isAfter(lastNews.plus(consumers.areRunning() ? PATIENCE : QUIET)));
    }

    void lookWhileWaiting() {
        look();
        if (mustWait() && !expectsNews()) {
            if (!failedPlaces.isEmpty() && consumers.haveRolledBack() && consumers.committed() == 0) {
                stop(failedPlaces.cardinality() + " of the " + sent); // one message holds up the others
            }
            phase = Phase.UNCHECKED;
        }
    }

    /** Spends at most a fifth of the job's time on looking. */
    void lookIfDue() {
        long start = nanos.getAsLong();
        if (start - nextLook >= 0) {
            look();
            nextLook = start + POLL.toNanos() + (nanos.getAsLong() - start) * REST_FACTOR;
        }
    }

    private void look() {
        Instant now = clock.instant();
        boolean idle = consumers.areIdle();
        long committed = consumers.committed();
        evidence.taken(waiting, TRIAL).orElseGet(() ->
                waiting.stream().limit(Math.max(0, committed - processedCount - taken.size())).toList())
                .forEach(item -> take(item, now));
        findFailures();
        settle(now, idle, committed);
        if ((phase == Phase.TRIAL && waiting.isEmpty() && taken.isEmpty())
                || (phase == Phase.WINDOW_FULL && waiting.size() <= WINDOW / 2)) {
            phase = Phase.SENDING;
        }
        judge();
    }

    private void take(JobItem item, Instant now) {
        waiting.remove(item);
        taken.put(item, now);
        lastNews = now;
        phase = phase == Phase.UNCHECKED ? Phase.SENDING : phase;
    }

    private void findFailures() {
        List<JobItem> suspects = Stream.concat(processed.stream(), open().limit(taken.size() + WINDOW + 1L)).toList();
        evidence.failed(suspects).forEach(this::fail);
        open().limit(Math.max(0, evidence.failedCopies() - failedCount)).toList().forEach(this::fail);
        if (sent <= TRIAL) {
            open().limit(TRIAL).filter(evidence::hasReturned).toList().forEach(this::fail);
        }
    }

    /** Returns the messages without an outcome, oldest first. */
    private Stream<JobItem> open() {
        return Stream.concat(taken.keySet().stream(), waiting.stream());
    }

    private void settle(Instant now, boolean idle, long committed) {
        boolean allCommittedHere = idle && committed >= processedCount + taken.size();
        for (JobItem item : List.copyOf(taken.keySet())) {
            Instant since = taken.get(item);
            boolean mayBeInFlightHere = !idle && committed <= processedCount && taken.size() <= WINDOW;
            if (adopted.remove(item) && evidence.hadReturned(item)) {
                fail(item);
            } else if (allCommittedHere) {
                succeed(item);
            } else if (now.isAfter(since.plus(mayBeInFlightHere ? PATIENCE : QUIET))) {
                if (evidence.hasReturned(item)) {
                    fail(item);
                } else {
                    succeed(item);
                }
            }
        }
    }

    private void succeed(JobItem item) {
        taken.remove(item);
        processed.add(item);
        if (processed.size() > WINDOW) {
            order.remove(processed.remove());
        }
        processedCount++;
        progress.processed(item);
    }

    private void fail(JobItem item) {
        waiting.remove(item);
        taken.remove(item);
        boolean countedAsProcessed = processed.remove(item);
        processedCount -= countedAsProcessed ? 1 : 0;
        failedCount++;
        lastNews = clock.instant();
        Optional.ofNullable(order.remove(item)).ifPresent(failedPlaces::set);
        progress.failedAgain(item, countedAsProcessed);
    }

    private void judge() {
        int amongFirst = failedPlaces.get(0, TRIAL).cardinality();
        if (2 * amongFirst >= TRIAL) {
            stop(amongFirst + " of the first " + Math.min(sent, TRIAL));
        } else if (longestRun() >= TRIAL) {
            stop(longestRun() + " consecutive");
        } else if (!failedPlaces.isEmpty() && consumers.haveRolledBack() && !consumers.areRunning()) {
            stop(failedPlaces.cardinality() + " of the " + sent);
        }
    }

    private int longestRun() {
        int longest = 0;
        int from = failedPlaces.nextSetBit(0);
        while (from >= 0) {
            int until = failedPlaces.nextClearBit(from);
            longest = Math.max(longest, until - from);
            from = failedPlaces.nextSetBit(until);
        }
        return longest;
    }

    private void stop(String which) {
        if (mayStop && verdict.isEmpty()) {
            // The others that are on their way may fail after the stop.
            verdict = Optional.of("At least " + which + " messages resent to " + target + " failed again. The rest "
                    + "were not resent.");
        }
    }
}
