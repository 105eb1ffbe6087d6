// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.port.PortScheduler;
import io.github.backstop.port.PortWork;
import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.log.AdapterMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Polls the queues of all ports that connect alike: one poll at a time, on a thread that no delivery needs. */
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
    // of the one poll at a time
    private Set<String> reported = Set.of();
    // guarded by this
    private PortScheduler.Timer next;
    private CountDownLatch running;
    private Instant startedAt = Instant.EPOCH;
    private Instant endedAt = Instant.EPOCH;
    private Instant progressAt = Instant.EPOCH;
    private boolean portAdded;

    QueueDepthWatch(QueueWatchSettings settings, Clock clock, PortWork work, PortScheduler scheduler,
                    QueueWarnings warnings) {
        this.settings = settings;
        this.clock = clock;
        this.work = work;
        this.scheduler = scheduler;
        this.warnings = warnings;
    }

    synchronized void add(PortWatch port) {
        ports.add(port);
        portAdded = true;
        if (next == null) {
            next = scheduler.schedule(settings.interval(), this::intervalPassed);
        }
    }

    /** Returns true if that was the last port, which ends this watch. */
    synchronized boolean remove(PortWatch port) {
        ports.remove(port);
        if (ports.isEmpty()) {
            next.cancel();
        }
        return ports.isEmpty();
    }

    synchronized boolean isOverdue() {
        return running != null && progressAt.plus(OVERDUE).isBefore(clock.instant());
    }

    void refresh(Duration maxAge, Duration wait) {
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
            next = scheduler.schedule(settings.interval(), this::intervalPassed);
        }
        denials.clear();
        pollIfOlderThan(Duration.ZERO);
    }

    private void pollIfOlderThan(Duration maxAge) {
        synchronized (this) {
            if (running != null || (!portAdded && since(endedAt).compareTo(maxAge) < 0)) {
                return;
            }
            running = new CountDownLatch(1);
            portAdded = false;
            startedAt = clock.instant();
            progressAt = startedAt;
        }
        try {
            work.execute(this::poll);
        } catch (RuntimeException noThread) {
            ended();
        }
    }

    private void poll() {
        Set<String> problems = new HashSet<>();
        try (QueuePoll poll = new QueuePoll(denials)) {
            for (PortWatch port : ports) {
                port.poll(poll, problem -> {
                    if (problems.add(problem) && !reported.contains(problem)) {
                        AdapterMessage.QUEUES_NOT_WATCHED.log(port.name(), problem);
                    }
                }).forEach(sample -> warnings.check(port.name(), sample, settings));
                progressed();
            }
            reported = problems;
        } finally {
            ended();
        }
    }

    private synchronized void progressed() {
        progressAt = clock.instant();
    }

    private synchronized void ended() {
        endedAt = clock.instant();
        running.countDown();
        running = null;
    }
}
