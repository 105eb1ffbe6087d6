// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.explain.SituationProperties.Subscription;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortTransitions;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.ConnectProblem;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.ReasonTexts;
import io.github.backstop.runtime.retry.FailureRecord;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The state of a port with its one lock. Whatever changes a port does so inside {@link #change}; listeners and the
 * delegate are called after the lock has been released.
 */
final class GuardedState {
    final PortIdentity identity;
    final EventQueue events = new EventQueue();
    final SerialWork work;
    final PortTime time;
    final ReasonTexts reasons;
    private final Clock clock;
    private final boolean nonDurable;

    // the lock of the port: guards the fields below, Deliveries, and the fields of Consumer that say so
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition deliveryLeft = lock.newCondition();
    final Deliveries deliveries;
    final QueuedMessages messages;
    final StoppingMessage stoppingMessage;
    Throwable connectionFailure; // the last, or null
    Optional<FailedDelivery> failureBehindState = Optional.empty();
    Fault stopFault = Fault.NONE; // why a consumer last gave up
    Fault refusedMove = Fault.NONE;
    boolean refusalIsCurrent; // false if an earlier consumer saw it than the one that last gave up
    Instant recoveringSince; // each attempt is a state of its own
    boolean stoppedByFleet; // whether the latest stop by an operator was for all servers
    private PortState state;
    private PortSettings settings = PortSettings.defaults();

    GuardedState(ListenerPortBuilder builder, FailureRecord record) {
        identity = builder.identity;
        clock = builder.clock;
        nonDurable = PortValues.subscription(builder.configuration) == Subscription.NON_DURABLE;
        time = builder.time;
        reasons = builder.reasons;
        work = new SerialWork(identity.name(), builder.work);
        deliveries = new Deliveries(builder.ledger, clock, record);
        events.listen(deliveries.counts);
        messages = builder.messages;
        stoppingMessage = new StoppingMessage(messages);
        events.listen(stoppingMessage);
        state = new PortState.Stopped(now(), null, "it is being started for the first time");
    }

    /** Keeps the failure of a connection, and returns it in words. */
    Sentence notConnected(Throwable cause) {
        connectionFailure = cause;
        return EventText.quoting(cause);
    }

    /** Returns whether the last failure to connect was that another consumer has the subscription. */
    boolean foundSubscriptionInUse() {
        return connectionFailure instanceof ConnectProblem problem && problem.isSubscriptionInUse();
    }

    <T> T read(Supplier<T> reading) {
        lock.lock();
        try {
            return reading.get();
        } finally {
            lock.unlock();
        }
    }

    /**
     * For what is done at each delivery, as {@link #read} and {@link #change} would, without an object for it:
     * {@link #unlock} or {@link #release} must follow.
     */
    void lock() {
        lock.lock();
    }

    /** After reading. */
    void unlock() {
        lock.unlock();
    }

    /** After a change. */
    void release() {
        lock.unlock();
        events.deliver();
        work.run();
    }

    /** As {@link #release()}, with something to do outside the lock before listeners are told. */
    void release(Runnable first) {
        lock.unlock();
        try {
            first.run();
        } finally {
            events.deliver();
            work.run();
        }
    }

    /** Changes the port under its lock; then tells of the transitions and has the work done. */
    <T> T change(Supplier<T> change) {
        try {
            return read(change);
        } finally {
            events.deliver();
            work.run();
        }
    }

    void change(Runnable change) {
        change(() -> {
            change.run();
            return null;
        });
    }

    PortState state() {
        return state;
    }

    boolean isFleetStop(PortState stop) {
        return stop.stoppedBy() == StoppedBy.OPERATOR && read(() -> stoppedByFleet);
    }

    PortSettings settings() {
        return settings;
    }

    void settings(PortSettings fresh) {
        settings = fresh;
    }

    Instant now() {
        return clock.instant();
    }

    long millis() {
        return clock.millis();
    }

    /** One transition, one event. Call it under the lock. */
    void transition(PortState to, Optional<FailedDelivery> failure) {
        transition(to, failure, reason -> EventText.of(identity, state, to, reason, settings,
                deliveries.snapshot(state, settings).activeSessions(), nonDurable));
    }

    /** As {@link #transition(PortState, Optional)}, in other words. */
    void transition(PortState to, Optional<FailedDelivery> failure, Function<String, EventText> wording) {
        requireLock();
        PortTransitions.check(identity.name(), state.kind(), to.kind());
        EventText text = wording.apply(to.reason());
        events.add(new PortEvent(identity, state, to, text.message(), text.line(),
                wording.apply(to.sentence().plain()).line(), failure));
        if (to instanceof PortState.Recovering && !(state instanceof PortState.Recovering)) {
            recoveringSince = to.since();
        }
        state = to;
        failureBehindState = failure;
    }

    void signalDeliveryLeft() {
        deliveryLeft.signalAll();
    }

    /** Waits for deliveries in flight; the result is how many still run after that. @param active asked in the lock */
    int awaitDeliveries(Duration wait, IntSupplier active) {
        return read(() -> {
            // a bean's drainTimeout runs from the closing of its gate, however many steps its end takes
            long left = Math.min(wait.toNanos(), settings.drainTimeout().minus(deliveries.barredFor()).toNanos());
            try {
                while (active.getAsInt() > 0 && left > 0) {
                    left = deliveryLeft.awaitNanos(left);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return active.getAsInt();
        });
    }

    private void requireLock() {
        if (!lock.isHeldByCurrentThread()) {
            throw new IllegalStateException("a transition outside the port's lock");
        }
    }
}
