// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Polls the queues of all ports that connect alike: one poll at a time, on a thread that no delivery needs. A regular
 * poll reads every port. One for a page reads the new ones, and in turn as many as the {@link CallBudget} allows. No
 * queue stays open between polls, which would save calls but make CLEAR QLOCAL and DELETE QLOCAL fail.
 */
final class QueueDepthWatch {

    /** After this long without an answer, the depths count as unknown. */
    private static final Duration OVERDUE = Duration.ofSeconds(60);

    private final QueueWatchSettings settings;
    private final Clock clock;
    private final PortWork work;
    private final PortScheduler scheduler;
    private final QueueWarnings warnings;
    private final List<PortWatch> ports = new CopyOnWriteArrayList<>();
    private final Map<QueuePoll.Request<?>, RuntimeException> denials = new ConcurrentHashMap<>();
    private final AtomicInteger portsOfAdapter;
    // of the one poll at a time
    private final ProbeNotes notes = new ProbeNotes();
    // guarded by this
    private final CallBudget budget = new CallBudget();
    private long turns;
    private PortScheduler.Timer next;
    private CountDownLatch running;
    private Instant startedAt = Instant.EPOCH;
    private Instant endedAt = Instant.EPOCH;
    private Instant progressAt = Instant.EPOCH;
    private boolean portAdded;
    /** Whether the running poll, or else the next, must read every port. */
    private boolean allDue;

    QueueDepthWatch(QueueWatchSettings settings, Clock clock, PortWork work, PortScheduler scheduler,
                    QueueWarnings warnings, AtomicInteger portsOfAdapter) {
        this.portsOfAdapter = portsOfAdapter;
        this.settings = settings;
        this.clock = clock;
        this.work = work;
        this.scheduler = scheduler;
        this.warnings = warnings;
    }

    synchronized void add(PortWatch port) {
        ports.add(port);
        portsOfAdapter.incrementAndGet();
        portAdded = true;
        if (next == null) {
            next = scheduler.schedule(settings.interval(), this::intervalPassed);
        }
    }

    /** Returns true if that was the last port, which ends this watch. */
    synchronized boolean remove(PortWatch port) {
        if (ports.remove(port)) {
            portsOfAdapter.decrementAndGet();
        }
        if (ports.isEmpty()) {
            next.cancel();
        }
        return ports.isEmpty();
    }

    /** Has the next poll read this port as it does a new one, whatever the budget. */
    synchronized void expire(PortWatch port) {
        port.turn = 0;
        portAdded = true;
    }

    synchronized boolean isOverdue() {
        return running != null && progressAt.plus(OVERDUE).isBefore(clock.instant());
    }

    void refresh(PortWatch port, Duration maxAge, Duration wait) {
        synchronized (this) {
            port.wantedAge = Collections.min(List.of(port.wantedAge, maxAge));
            allDue |= maxAge.isZero();
        }
        pollIfOlderThan(maxAge);
        CountDownLatch poll;
        Duration left;
        synchronized (this) {
            poll = running;
            left = wait.minus(since(startedAt));
        }
        try {
            if (poll != null) {
                poll.await(left.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Never negative, so that a clock that is set back neither stops the polls nor prolongs a wait. */
    private Duration since(Instant then) {
        return Duration.between(then, clock.instant()).abs();
    }

    private void intervalPassed() {
        synchronized (this) {
            if (ports.isEmpty()) {
                return;
            }
            next.cancel(); // a full heap can make this method run twice
            next = scheduler.schedule(settings.interval(), this::intervalPassed);
            allDue = true;
        }
        denials.clear();
        pollIfOlderThan(Duration.ZERO);
    }

    private void pollIfOlderThan(Duration maxAge) {
        synchronized (this) {
            if (running != null || (!portAdded && since(endedAt).compareTo(maxAge) < 0)) {
                return;
            }
            budget.earn(ports.size(), portsOfAdapter.get(), clock.instant());
            if (!allDue && !portAdded && !budget.hasCredit()) {
                return;
            }
            running = new CountDownLatch(1);
            portAdded = false;
            startedAt = clock.instant();
            progressAt = startedAt;
        }
        try {
            work.execute(this::poll);
        } catch (RuntimeException | OutOfMemoryError noThread) {
            ended();
        }
    }

    private void poll() {
        Set<Sentence> reported = ports.stream().flatMap(port -> port.problems().stream())
                .collect(Collectors.toCollection(HashSet::new));
        List<PortWatch> unread = new ArrayList<>(ports);
        List<QueueSample> found = new ArrayList<>();
        try (QueuePoll poll = new QueuePoll(denials)) {
            poll.once(new QueuePoll.Request<>(ProbeNotes.class, ""), () -> notes);
            for (Optional<PortWatch> due = take(unread); due.isPresent(); due = take(unread)) {
                PortWatch port = due.get();
                List<QueueSample> samples = port.poll(poll);
                port.problems().stream().filter(reported::add)
                        .forEach(problem -> AdapterMessage.QUEUES_NOT_WATCHED.log(port.name(), problem.whole()));
                samples.forEach(sample -> warnings.check(port.name(), sample, settings));
                found.addAll(samples);
            }
            unread.forEach(port -> port.adopt(found));
        } finally {
            ended();
        }
        if (!unread.isEmpty() && isAllDue()) {
            pollIfOlderThan(Duration.ZERO); // the interval passed while this poll was closing
        }
    }

    /** Takes the port that has waited longest, of those whose figures are wanted freshest. */
    private synchronized Optional<PortWatch> take(List<PortWatch> unread) {
        progressAt = clock.instant();
        if (!allDue) {
            budget.spend(notes.takeSpent());
        } else if (unread.isEmpty()) {
            budget.spendEvery(settings.interval(), notes.takeSpent());
            allDue = false;
        }
        Optional<PortWatch> due = unread.stream().filter(port -> allDue || port.turn == 0 || budget.hasCredit())
                .min(Comparator.comparing((PortWatch port) -> port.wantedAge).thenComparingLong(port -> port.turn));
        due.ifPresent(port -> {
            unread.remove(port);
            port.wantedAge = PortWatch.NOT_ASKED;
            port.turn = ++turns;
        });
        return due;
    }

    private synchronized boolean isAllDue() {
        return allDue;
    }

    private synchronized void ended() {
        endedAt = clock.instant();
        running.countDown();
        running = null;
    }
}
