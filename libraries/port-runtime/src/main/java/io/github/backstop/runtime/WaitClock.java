// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Retry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * Saves the time that an ordered port waits between two failures, which a stop or a kill would otherwise drop. One
 * clock runs at a time: the first message's, and once that is overdue, the next one's. Guarded by the port's lock.
 */
final class WaitClock {

    /** The most that a kill loses. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private final GuardedState guarded;
    private final FailureRecord record;
    private final PortScheduler scheduler;
    private MessageKey timed; // null unless a clock runs
    private boolean waits;
    private long haltedMillis = Long.MIN_VALUE;
    private PortScheduler.Timer timer = () -> { };

    WaitClock(GuardedState guarded, PortScheduler scheduler) {
        this.guarded = guarded;
        this.scheduler = scheduler;
        record = guarded.deliveries.record;
    }

    /** The port begins to wait, or goes on after an attempt. */
    void run(Pause pause) {
        Retry last = record.states().of(MessageKey.of(pause.last)).retry().orElse(null);
        if (last == null || last.lastMillis() < haltedMillis || !record.waits().outlastRestart()) {
            return;
        }
        if (!record.policy().isOverdue(last.failedFor())) {
            timed = last.message();
        }
        if (!waits) {
            waits = true;
            record.waitBegan(last);
            schedule();
        }
    }

    /** The port stops. */
    void saveAndHalt() {
        present().ifPresent(retry -> guarded.work.add(() -> save(retry)));
        halt();
    }

    /** The port no longer waits at a message. */
    void halt() {
        timer.cancel();
        timed = null;
        waits = false;
        haltedMillis = record.millis();
        record.waitEnded();
    }

    private void schedule() {
        timer.cancel();
        try {
            timer = scheduler.schedule(TICK, this::tick);
        } catch (RejectedExecutionException e) {
            // the server is shutting down, and the stop saves the time
        }
    }

    private void tick() {
        guarded.read(() -> {
            if (waits) {
                schedule();
            }
            return present();
        }).ifPresent(this::save);
    }

    private Optional<Retry> present() {
        return Optional.ofNullable(timed).flatMap(message -> record.states().of(message).retry())
                .map(retry -> retry.withFailedFor(record.failedUntilNow(retry)));
    }

    private void save(Retry retry) {
        record.waits().save(retry);
        if (!record.states().isRetrying(retry.message())) { // it has left during the write
            record.waits().forget(retry.message());
        }
    }
}
