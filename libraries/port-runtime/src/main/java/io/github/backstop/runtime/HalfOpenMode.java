// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * Whether one message is to decide if a port that stopped by itself goes on, and how often that was decided against it.
 * Guarded by the port's lock.
 */
final class HalfOpenMode {
    private final ListenerPort port;
    private final GuardedState guarded;
    private final Consumer consumer;
    private final PortScheduler scheduler;
    private PortScheduler.Timer timer = () -> { };
    private StoppedBy stoppedBy; // of the stop that the present attempt is to end; null = none is under way
    private int failed;          // attempts in a row
    private boolean due;         // the timer is running

    HalfOpenMode(ListenerPort port, GuardedState guarded, Consumer consumer, PortScheduler scheduler) {
        this.port = port;
        this.guarded = guarded;
        this.consumer = consumer;
        this.scheduler = scheduler;
    }

    boolean isProbing() {
        return stoppedBy != null;
    }

    /** The port is stopped, and will try one message by itself. */
    boolean isDue() {
        return due;
    }

    /** Call it when the port has become STOPPED. */
    void scheduleProbe(StoppedBy by) {
        if (!due || port.isClosed()) {
            return;
        }
        PortState stopped = guarded.state();
        try {
            timer = scheduler.schedule(guarded.settings().halfOpenAfter(), () -> probe(stopped, by));
        } catch (RejectedExecutionException e) {
            forget(); // the server is going down
        }
    }

    void cancelTimer() {
        timer.cancel();
    }

    private void probe(PortState stopped, StoppedBy by) {
        guarded.change(() -> {
            if (guarded.state() == stopped) {
                due = false;
                stoppedBy = by;
                consumer.beginAgain(false);
            }
        });
    }

    void probeSucceeded() {
        forget();
        if (guarded.settings().maximumSessions() == 1) {
            consumer.started();
        } else if (!consumer.isStartUnderWay()) {
            consumer.beginAgain(false); // with all its sessions
        }
    }

    void probeFailed(FailedDelivery failure) {
        consumer.beginStop(stoppedBy == StoppedBy.SEQUENTIAL_FAILURES ? stoppedBy : StoppedBy.POISON,
                EventText.last(failure).between("the message that it tried failed too, as delivery "
                        + failure.deliveryCount() + " ", ""), Optional.of(failure));
    }

    /** The message was processed, or somebody else has decided. */
    void forget() {
        due = false;
        stoppedBy = null;
        failed = 0;
    }

    /**
     * The port is about to be STOPPED.
     *
     * @return what operators read of the attempt that follows; empty if this says nothing about it
     */
    String stopped(StoppedBy by, PortSettings settings) {
        failed = isProbing() ? failed + 1 : failed;
        stoppedBy = null;
        due = false;
        if (settings.halfOpenAfter().isZero() || !by.mayEndByItself()) {
            failed = 0;
            return "";
        }
        int most = settings.halfOpenAttempts();
        due = most < 0 || failed < most;
        return due
                ? "; one message will be tried after " + settings.halfOpenAfter().toSeconds() + " s ("
                        + PortProperties.HALF_OPEN_AFTER.name() + "), attempt " + (failed + 1)
                        + (most < 0 ? "" : " of " + most)
                : "; " + failed + " attempts with one message have failed ("
                        + PortProperties.HALF_OPEN_ATTEMPTS.name() + "), no more follow";
    }
}
