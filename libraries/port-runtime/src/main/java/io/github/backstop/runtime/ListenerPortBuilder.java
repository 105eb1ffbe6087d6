// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.failure.DeliveryLedger;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.port.rules.PortKind;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.status.ReasonTexts;
import io.github.backstop.runtime.cluster.ClusterChannel;
import io.github.backstop.runtime.cluster.ClusterMember;
import io.github.backstop.runtime.retention.StateMemory;
import io.github.backstop.runtime.retry.CrashNotes;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.SavedWaits;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Puts a {@link ListenerPort} together. {@link #work} and {@link #scheduler} have no default. */
public final class ListenerPortBuilder {

    private static final AtomicLong CRASH_TURN = new AtomicLong(Long.MIN_VALUE);
    final PortIdentity identity;
    final Delegate delegate;
    final List<PortEventListener> listeners = new ArrayList<>();
    Supplier<PortSettings> settings = PortSettings::defaults;
    SettingsStore store = SettingsStore.APPLICATION;
    Optional<PortKind> kind = Optional.empty();
    ReasonTexts reasons = ReasonTexts.NUMBERS;
    PortWork work;
    PortScheduler scheduler;
    PortTime time = (delay, task) -> scheduler.schedule(delay, task);
    Clock clock = time.clock();
    /** Measures retryFor, which a change of the system's time must not shorten. */
    private LongSupplier millis = time::millis;
    private Optional<Path> crashNotes = Optional.empty();
    AtomicLong crashTurn = CRASH_TURN;
    DeliveryLedger ledger = DeliveryLedger.none();
    Function<PortSettings, Map<String, String>> surroundings = settings -> Map.of();
    Predicate<PortSettings> unlimitedDeliveries = settings -> true;
    StateMemory memory = StateMemory.NONE;
    QueuedMessages messages = QueuedMessages.NONE;
    List<SettingInForce> configuration = List.of();
    ClusterMember cluster = new ClusterMember("", ClusterChannel.NONE, clock);

    ListenerPortBuilder(PortIdentity identity, Delegate delegate) {
        this.identity = Objects.requireNonNull(identity, "identity");
        this.delegate = Objects.requireNonNull(delegate, "delegate");
    }

    /**
     * Asked at each start and each attempt to connect, on a thread of {@link PortWork}; may look up an admin object.
     * If it throws, the port is stopped by CONFIGURATION.
     */
    public ListenerPortBuilder settings(Supplier<PortSettings> supplier) {
        settings = supplier;
        return this;
    }

    /** With a store that can be read, a port that reconnects keeps its settings if the saved ones are invalid. */
    public ListenerPortBuilder store(SettingsStore saved) {
        store = saved;
        return this;
    }

    /** @hidden For Backstop's adapter: says which rules decide the port's settings. */
    public ListenerPortBuilder kind(PortKind of) {
        kind = Optional.of(of);
        return this;
    }

    /** @hidden For Backstop's adapter. */
    public ListenerPortBuilder reasons(ReasonTexts texts) {
        reasons = texts;
        return this;
    }

    public ListenerPortBuilder work(PortWork threads) {
        work = threads;
        return this;
    }

    public ListenerPortBuilder scheduler(PortScheduler timers) {
        scheduler = timers;
        return this;
    }

    /** Default: the system's. */
    public ListenerPortBuilder clock(Clock time) {
        clock = time;
        millis = time::millis;
        return this;
    }

    /** For Backstop's adapter: replaces {@link #clock}, and is what the port gives its consumers. */
    public ListenerPortBuilder time(PortTime source) {
        time = source;
        clock = source.clock();
        millis = source::millis;
        return this;
    }

    /**
     * Gives the port a directory of its own that survives a crash. With {@code retryFor} it notes there which message
     * may be killing the JVM, and how long it has waited to keep the order. Without one, which is the default, such a
     * message is delivered for ever, and a restart begins the wait again.
     */
    public ListenerPortBuilder crashNotes(Path directory) {
        crashNotes = Optional.of(directory);
        return this;
    }

    FailureRecord record(Runnable putBackOwed) {
        AtomicBoolean warned = new AtomicBoolean();
        CrashNotes.Trouble trouble = (file, cause) -> {
            if (!warned.getAndSet(true)) {
                new PortLog().write(PortMessage.CRASH_NOTE_FAILED, identity.name(), file, cause);
            }
        };
        return new FailureRecord(millis, clock, putBackOwed, new CrashNotes(crashNotes, crashTurn, millis, trouble),
                new SavedWaits(crashNotes, trouble));
    }

    /**
     * What is known of the queues and the bean, for an explanation: by the names of {@code SituationProperties}; what
     * is not known is left out. May ask the queue manager. Default: nothing.
     */
    public ListenerPortBuilder surroundings(Function<PortSettings, Map<String, String>> known) {
        surroundings = known;
        return this;
    }

    /** For a provider whose delivery count does not survive; default none: the provider's count is the truth. */
    public ListenerPortBuilder ledger(DeliveryLedger own) {
        ledger = own;
        return this;
    }

    /**
     * Says with which settings the provider keeps a message however often it is backed out; by default, with all.
     * Only then does the port start again by itself after a failed move, since each attempt is a delivery.
     */
    public ListenerPortBuilder unlimitedDeliveries(Predicate<PortSettings> with) {
        unlimitedDeliveries = with;
        return this;
    }

    /** Where it is kept how the port was left, if {@code stateRetention} says so; default nowhere. */
    public ListenerPortBuilder memory(StateMemory kept) {
        memory = kept;
        return this;
    }

    /** Access to single messages, for operators; default none. */
    public ListenerPortBuilder messages(QueuedMessages access) {
        messages = access;
        return this;
    }

    /** What is set beside the port's own settings, for operators: the connection, say. */
    public ListenerPortBuilder configuration(List<SettingInForce> values) {
        configuration = List.copyOf(values);
        return this;
    }

    /** With whom the port stops, if {@code stopScope} says so; default nobody. */
    public ListenerPortBuilder cluster(ClusterMember member) {
        cluster = member;
        return this;
    }

    /** Told of every transition, the first included. */
    public ListenerPortBuilder listener(PortEventListener listener) {
        listeners.add(listener);
        return this;
    }

    public ListenerPort build() {
        Objects.requireNonNull(work, "work");
        Objects.requireNonNull(scheduler, "scheduler");
        return new ListenerPort(this);
    }
}
