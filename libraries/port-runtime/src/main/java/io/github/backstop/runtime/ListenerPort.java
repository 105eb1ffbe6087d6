// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.failure.FailedMessage;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.journal.JournalRecorder;
import io.github.backstop.port.state.IllegalPortTransitionException;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Fault;
import io.github.backstop.runtime.cluster.ClusterMember;
import io.github.backstop.runtime.retention.LeftState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A listener port: it lets messages in, judges how their deliveries end, and stops, starts and recovers the consumer
 * behind it. Thread safe. Spec: parts C.2 to C.5.
 *
 * <p>The trap: the gate opens before {@link Delegate#activate} returns, as deliveries may come in at once. The first
 * of them proves that the handle is open (C21), and makes the port STARTED.
 */
public final class ListenerPort implements AutoCloseable {
    static final String HELD = "its application stopped it";

    final GuardedState guarded;
    final Consumer consumer;
    private final PortHealth health;
    final PortNotices notices;
    final DeliveryReports reports;
    private final List<Runnable> closeActions = new CopyOnWriteArrayList<>();
    private final Function<PortSettings, Map<String, String>> surroundings;
    private final List<String> beans = new CopyOnWriteArrayList<>();
    private final PortHistory history;
    private final Erasure erasure;
    private final MessageOperations messages;
    private final List<SettingInForce> configuration;
    private final ClusterMember cluster;
    // guarded by the port's lock
    private boolean closed;

    ListenerPort(ListenerPortBuilder builder) {
        guarded = new GuardedState(builder, builder.record(() -> outages().putBackOwed()));
        consumer = new Consumer(this, guarded, builder);
        surroundings = builder.surroundings;
        beans.add(builder.identity.application());
        SavedState saved = new SavedState(guarded, builder, consumer::wasStartedOnRequest);
        guarded.events.listen(saved);
        onClose(saved::close);
        configuration = builder.configuration;
        history = new PortHistory(builder.identity.name());
        messages = new MessageOperations(builder, history, consumer.outages, guarded);
        guarded.events.logWith(new EventReports(guarded, consumer.restarts, history, builder.scheduler));
        notices = new PortNotices(builder.identity.name(), history, builder.clock);
        reports = new DeliveryReports(this, guarded, new Judgement(guarded, consumer), notices);
        health = new PortHealth(guarded, consumer, builder.scheduler, notices, saved);
        erasure = new Erasure(guarded, consumer.outages, history, saved);
        guarded.events.listen(event -> health.stateChanged());
        cluster = builder.cluster;
        cluster.bind(new ClusterCommands(this, guarded, consumer));
        guarded.events.listen(cluster);
        onClose(cluster::close);
        onClose(() -> JournalRecorder.OF_THIS_SERVER.portClosed(identity().name()));
        builder.listeners.forEach(guarded.events::listen);
    }

    public static ListenerPortBuilder builder(PortIdentity identity, Delegate delegate) {
        return new ListenerPortBuilder(identity, delegate);
    }

    public PortIdentity identity() {
        return guarded.identity;
    }

    public PortState state() {
        return guarded.read(guarded::state);
    }

    /** Who finds messages for the bean, for operators; blank before the first start. */
    public String consumer() {
        return consumer.members.consumer();
    }

    /** What happened to it, the latest first; what operators do through {@link #messages} included. */
    public List<HistoryEntry> history() {
        return history.entries();
    }

    /** Forgets a message's events, and the texts of its failures. Returns whether the port knew any. */
    public boolean erase(String messageId) {
        return erasure.of(messageId);
    }

    public PortHealth health() {
        return health;
    }

    public PortOutages outages() {
        return consumer.outages;
    }

    /** Returns the messages that wait for a retry. */
    public WaitingMessages waiting() {
        return new WaitingMessages(guarded, consumer.outages);
    }

    public PortCounts counts() {
        return guarded.deliveries.counts;
    }

    /** What operators do with its messages. */
    public MessageOperations messages() {
        return messages;
    }

    /** Those that stop with it. */
    public ClusterMember cluster() {
        return cluster;
    }

    /** What is set beside {@link PortSnapshot#settings}: the connection, say. */
    public List<SettingInForce> configuration() {
        return configuration;
    }

    public PortSnapshot snapshot() {
        return guarded.read(() -> guarded.deliveries.snapshot(guarded.state(), guarded.settings()));
    }

    /** As {@link #surroundings()}, under other settings. */
    public Map<String, String> surroundings(PortSettings settings) {
        return surroundings.apply(settings);
    }

    /** Why a message failed, whoever has moved it meanwhile: of the last 1000 that failed since the port was opened. */
    public Optional<FailedMessage> failedMessage(String messageId) {
        return failedMessage(messageId, Fingerprint.NONE);
    }

    /** As {@link #failedMessage(String)}, for one of several messages with that id. */
    public Optional<FailedMessage> failedMessage(String messageId, Fingerprint fingerprint) {
        return guarded.read(() -> guarded.deliveries.failed(messageId, fingerprint));
    }

    public void listen(PortEventListener listener) {
        guarded.events.listen(listener);
    }

    public void forget(PortEventListener listener) {
        guarded.events.forget(listener);
    }

    /** Something to do once the port has closed, such as to take it out of JMX. */
    public void onClose(Runnable action) {
        closeActions.add(action);
    }

    // ---- start and stop

    /**
     * The application starts: the port starts with it, or waits for an operator if {@code initialState} is STOPPED
     * (C17). Never throws for what can be mended later: the port then recovers or is stopped, and says why (C19).
     *
     * @return completed with the state in which the port has settled
     * @throws IllegalPortTransitionException if the port has been closed
     */
    public CompletableFuture<PortState> open() {
        return open(Optional.empty());
    }

    /** As {@link #open()}. @param left as what the port begins, whatever its settings say */
    public CompletableFuture<PortState> open(Optional<LeftState> left) {
        return guarded.change(() -> {
            if (closed) {
                throw refused("its application has ended");
            }
            return consumer.beginFirst(left.orElse(null));
        }).copy();
    }

    /**
     * A further bean is bound to the port: a stop stops all of them (C20).
     *
     * @param bean     as operators read it
     * @param delegate its consumer, started now if the port is started
     */
    public void join(String bean, Delegate delegate) {
        guarded.change(() -> {
            beans.add(bean);
            consumer.join(delegate);
        });
    }

    /**
     * One of several beans ends. Waits for its deliveries in flight, as {@link #close} does for all.
     *
     * @param entering what its deliveries {@link #enter(Object)} with
     */
    public void leave(String bean, Delegate delegate, Object entering) {
        beans.remove(bean);
        suspend(delegate, entering);
    }

    /** As {@link #leave}, for a bean that may not end after all: it stays the port's, and can {@link #resume}. */
    public void suspend(Delegate delegate, Object entering) {
        new Drain(guarded).await(guarded.read(() -> consumer.leave(delegate, entering)));
    }

    /**
     * Lets no message in for the bean, and excuses its deliveries that fail from now on. Does not wait, so the gates
     * of many ports can close together; {@link #leave}, {@link #suspend} or {@link #close} must follow.
     */
    public void closeGate(Object entering) {
        guarded.deliveries.record.crashes().applicationStops();
        guarded.change(() -> guarded.deliveries.bar(entering));
    }

    /** Undoes {@link #suspend}. */
    public void resume(Delegate delegate, Object entering) {
        guarded.change(() -> {
            guarded.deliveries.unbar(entering);
            consumer.join(delegate);
        });
    }

    /** The beans that the port delivers to, as operators read them. */
    public String beans() {
        return String.join(", ", beans);
    }

    /** Under the port's lock. */
    boolean isClosed() {
        return closed;
    }

    /** {@link #start(StoppedBy)} by the operator, who may always. */
    public CompletableFuture<PortState> start() {
        return start(StoppedBy.OPERATOR);
    }

    /**
     * Starts a stopped port, or makes a recovering port try at once. A started port stays as it is.
     *
     * @return completed when the port is STARTED, or RECOVERING or STOPPED again because it could not
     * @throws IllegalPortTransitionException if the port is stopping or closed, or {@code by} does not own the stop
     */
    public CompletableFuture<PortState> start(StoppedBy by) {
        return guarded.change(() -> {
            PortState state = guarded.state();
            if (closed) {
                throw refused("its application has ended");
            }
            if (state.kind() == Kind.STARTED) {
                return consumer.restarts.startAgain();
            }
            if (state.kind() == Kind.STOPPING) {
                throw refused("start it again once it is STOPPED");
            }
            if (state.kind() == Kind.STOPPED && state.stoppedBy() != null && !state.stoppedBy().mayBeStartedBy(by)) {
                throw refused("only its owner, " + state.stoppedBy() + ", or an operator may start it, not " + by);
            }
            return consumer.beginStart();
        }).copy();
    }

    /**
     * Stops the port by the operator. Idempotent. Does not wait, so a bean may call it while it handles a message.
     *
     * @return completed when the consumer is closed and the deliveries in flight have finished, or
     *         {@code drainTimeout} has passed
     */
    public CompletableFuture<PortState> stop() {
        return guarded.change(new OperatorStops(this)::stopHere).copy();
    }

    /**
     * As {@link #stop()}, for an application that runs the port itself. The owner of the stop is
     * {@link StoppedBy#INITIAL_STATE}, so it raises no alert and does not survive a restart.
     */
    public CompletableFuture<PortState> hold() {
        guarded.deliveries.record.crashes().applicationStops();
        return guarded.change(() -> {
            guarded.deliveries.record.states().applicationStops();
            return stop(StoppedBy.INITIAL_STATE, HELD);
        }).copy();
    }

    CompletableFuture<PortState> stop(StoppedBy by, String reason) {
        return stop(by, Sentence.of(reason));
    }

    private CompletableFuture<PortState> stop(StoppedBy by, Sentence reason) {
        return switch (guarded.state().kind()) {
            case STARTED, RECOVERING, HALF_OPEN -> consumer.beginStop(by, reason, Optional.empty());
            case STOPPING -> consumer.restarts.stopAgain(by, reason);
            case STOPPED -> consumer.isStarting() || by == StoppedBy.CLOSED
                    ? consumer.beginCancel(by, reason)
                    : CompletableFuture.completedFuture(guarded.state());
        };
    }

    /**
     * The application ends or is deployed again: stops the port for good. Waits for the deliveries in flight, within
     * {@code drainTimeout} and a few seconds, unless it is called from one of them.
     */
    @Override
    public void close() {
        close("its application ended");
    }

    /** As {@link #close()}. @param reason for the log */
    public void close(String reason) {
        CompletableFuture<PortState> stopped = guarded.read(() -> {
            if (closed) {
                return null;
            }
            closed = true;
            return stop(StoppedBy.CLOSED, reason);
        });
        if (stopped == null) {
            return;
        }
        // before the drain, which a supervisor may cut short with a kill
        guarded.deliveries.record.crashes().applicationStops();
        guarded.events.deliver();
        new Drain(guarded).await(stopped);
        closeActions.forEach(Runnable::run);
    }

    /** Whether the calling thread is inside a delivery of this port, and so must not wait for the port to stop. */
    public boolean isDeliveringOnThisThread() {
        return guarded.read(guarded.deliveries::isOnCurrentThread);
    }

    private IllegalPortTransitionException refused(String remedy) {
        return new IllegalPortTransitionException("port " + identity().name() + " cannot be started while it is "
                + guarded.state().kind() + ": " + remedy);
    }

    // ---- the consumer's reports

    /** The present connection broke: the port recovers (C19). Prefer {@link Activation#connectionLost}. */
    public void connectionLost(Throwable cause) {
        consumer.connectionLost(guarded.read(consumer::current), cause, false);
    }

    /** The present consumer accepts no message any more (B18). Prefer {@link Activation#noPlaceForMessage}. */
    public void noPlaceForMessage(Sentence reason) {
        consumer.died(guarded.read(consumer::current), StoppedBy.NO_PLACE_FOR_MESSAGE, reason, Fault.NONE);
    }

    /** The present start has logged this line about the settings. An Apply repeats it in its answer. */
    public void warnedAtStart(String line) {
        consumer.startSettings.warnings.add(line);
    }

    // ---- deliveries

    /** Whether a message would be let in now. */
    public boolean admits() {
        return admits(this);
    }

    /** As {@link #admits()}. @param bean that it is for, where the port has several */
    public boolean admits(Object bean) {
        guarded.lock();
        try {
            return isOpenFor(bean);
        } finally {
            guarded.unlock();
        }
    }

    private boolean isOpenFor(Object bean) {
        return consumer.current() != null && !guarded.deliveries.isBarred(bean);
    }

    /**
     * Asks the gate to let a message in. After a decision to stop nothing is let in any more, so with one session a
     * failing message is delivered exactly as often as the policy says.
     *
     * @return a {@link Delivery}, which the caller must complete, or {@link Admission.Refused}
     */
    public Admission enter() {
        return enter(this);
    }

    /** As {@link #enter()}. @param bean that the message is for, where the port has several */
    public Admission enter(Object bean) {
        guarded.lock();
        try {
            boolean probing = consumer.isProbing();
            if (!isOpenFor(bean) || consumer.takesNoMore(bean)) {
                return new Admission.Refused("port " + identity().name() + " is " + guarded.state().kind()
                        + " and starts no delivery");
            }
            consumer.started();
            return guarded.deliveries.enter(consumer.current(), bean, probing);
        } finally {
            guarded.release();
        }
    }

    /**
     * Tells the port which exception left the bean. Message ids that are not in flight here are ignored.
     *
     * @return whether the message is in flight on this port
     */
    public boolean reportFailure(String messageId, FailureCause cause) {
        return messageId != null && guarded.read(() -> guarded.deliveries.report(messageId, cause));
    }

    /**
     * The bean rejects the message that it is working on: its delivery will be rolled back, and the message moved,
     * whatever the threshold says; the port does not stop for it. Message ids that are not in flight here are ignored.
     *
     * @return whether the message is in flight on this port
     * @throws IllegalStateException if it is, and cannot be moved at its bean's word
     */
    public boolean reject(String messageId, Rejection rejection) {
        return messageId != null && guarded.read(() -> {
            guarded.deliveries.rejectionRefused(messageId).ifPresent(why -> {
                throw new IllegalStateException("port " + identity().name() + ": message " + messageId + " cannot be "
                        + "moved as its bean asked: " + why);
            });
            return guarded.deliveries.reject(messageId, rejection);
        });
    }

    /**
     * The bean that works on the message asks the port to stop; the delivery goes on and ends as the bean decides.
     *
     * @return whether the message is in flight on this port
     */
    public boolean stopFor(String messageId, String reason) {
        return messageId != null && guarded.change(() -> {
            boolean known = guarded.deliveries.isInFlight(messageId);
            if (known) {
                stop(StoppedBy.BEAN, EventText.beanAsked(identity().name(), messageId, reason));
            }
            return known;
        });
    }
}
