// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.rules.RestartRule;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/** Starts a stopped port again where the {@link RestartRule} says so. Guarded by the port's lock. */
final class Restarts {
    /** A consumer that has run for so long would have met the fault again. */
    static final Duration PROOF = Duration.ofSeconds(10);

    private final ListenerPort port;
    private final GuardedState guarded;
    private final Consumer consumer;
    private final PortScheduler scheduler;
    private final Predicate<PortSettings> safe;
    private PortState.Stopped stopBeforeRestart; // null unless a restart has yet to prove itself
    private long movedBefore;

    Restarts(ListenerPort port, GuardedState guarded, Consumer consumer, ListenerPortBuilder builder) {
        this.port = port;
        this.guarded = guarded;
        this.consumer = consumer;
        scheduler = builder.scheduler;
        safe = builder.unlimitedDeliveries;
        guarded.events.listen(this::plan);
    }

    /** Returns whether the port is stopping or stopped, and will start again by itself. */
    boolean isDue() {
        return follows(shown().stoppedBy());
    }

    /** Returns the state for operators. An open consumer alone does not show that the fault is mended. */
    PortState shown() {
        PortState state = guarded.state();
        boolean inAttempt = stopBeforeRestart != null && guarded.deliveries.moved() == movedBefore
                && (state instanceof PortState.Stopping stopping ? stopping.by() == stopBeforeRestart.by()
                        : state instanceof PortState.Started && !consumer.wasStartedOnRequest());
        return inAttempt ? stopBeforeRestart : state;
    }

    /** Returns whether the port has started by itself, and may still meet the same fault. */
    boolean isUnproven() {
        return stopBeforeRestart != null;
    }

    /** Somebody starts the port while its consumer is open, and expects to see it started. */
    CompletableFuture<PortState> startAgain() {
        stopBeforeRestart = null;
        return CompletableFuture.completedFuture(guarded.state());
    }

    boolean follows(StoppedBy by) {
        return RestartRule.restartsAfter(by, guarded.settings()) && safe.test(guarded.settings()) && !port.isClosed();
    }

    /** Returns what operators read behind the cause of such a stop; empty if no restart follows. */
    String announce(StoppedBy by) {
        return follows(by) ? ". The port tries again by itself every "
                + guarded.settings().recoveryInterval().toSeconds() + " s" : "";
    }

    /** A further stop comes while the port is stopping. It takes over a stop that would end by itself. */
    CompletableFuture<PortState> stopAgain(StoppedBy by, Sentence reason) {
        return !isDue() ? consumer.stopping() : consumer.stopping().thenCompose(stopped -> guarded.change(() ->
                waitsIn(stopped) ? consumer.beginCancel(by, reason) : CompletableFuture.completedFuture(stopped)));
    }

    private boolean waitsIn(PortState state) {
        return guarded.state().equals(state) && isDue() && !consumer.isStartUnderWay();
    }

    private void plan(PortEvent event) {
        guarded.lock();
        try {
            if (event.to() instanceof PortState.Started && stopBeforeRestart != null) {
                after(PROOF, () ->
                        stopBeforeRestart = event.from().equals(stopBeforeRestart) ? null : stopBeforeRestart);
            } else if (!(event.to() instanceof PortState.Stopping)) {
                stopBeforeRestart = null;
            }
            if (event.to() instanceof PortState.Stopped stopped && waitsIn(stopped)) {
                after(guarded.settings().recoveryInterval(), () -> attempt(stopped));
            }
        } finally {
            guarded.unlock();
        }
    }

    private void attempt(PortState.Stopped stopped) {
        if (waitsIn(stopped)) {
            stopBeforeRestart = stopped;
            movedBefore = guarded.deliveries.moved();
            consumer.reopen();
        }
    }

    private void after(Duration wait, Runnable change) {
        try {
            scheduler.schedule(wait, () -> guarded.change(change));
        } catch (RejectedExecutionException e) {
            // the server is shutting down
        }
    }
}
