// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.config.InitialState;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.StateRetention;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateMemory;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Saves a port's stops and starts, and repeats a save that failed. Thread safe.
 *
 * <p>A start is saved only if it contradicts {@code initialState}. Any other start clears what was saved, so that a
 * later change of that setting takes effect.
 */
final class SavedState implements PortEventListener {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private interface Change {
        void apply() throws IOException;
    }

    private final GuardedState guarded;
    private final StateMemory memory;
    private final PortScheduler scheduler;
    private final BooleanSupplier startedOnRequest;
    private final PortLog log = new PortLog();
    private volatile Sentence problem = Sentence.of("");

    // guarded by this, which is taken before the port's lock
    private boolean running;
    private boolean holdsStop;
    private boolean closed;
    private Change unsaved;
    private PortScheduler.Timer timer = () -> { };

    SavedState(GuardedState guarded, ListenerPortBuilder builder, BooleanSupplier startedOnRequest) {
        this.guarded = guarded;
        this.startedOnRequest = startedOnRequest;
        memory = builder.memory;
        scheduler = builder.scheduler;
        guarded.stoppingMessage.whenRemoved(this::messageRemoved);
    }

    /** Returns why a restart would undo the last start or stop, or an empty sentence. */
    Sentence problem() {
        return problem;
    }

    @Override
    public synchronized void onEvent(PortEvent event) {
        PortSettings settings = guarded.read(guarded::settings);
        PortState state = event.to();
        if (state.stoppedBy() != null) {
            boolean byFleet = guarded.isFleetStop(state);
            // A fleet's stop is saved only in place of a start, because a start is what its end brings back.
            if (!byFleet || running || wouldStart(settings.initialState())) {
                LeftState.of(state, settings.stateRetention()).ifPresent(stop -> {
                    holdsStop = true;
                    save(() -> write(guarded.stoppingMessage.addTo(stop).withFleet(byFleet)));
                });
            }
            running = false;
        } else if (!running && (settings.stateRetention() != StateRetention.NONE
                // An earlier stop would otherwise come back when retention is switched on again.
                || holdsStop || holds(left -> !left.isStarted()))) {
            boolean requested = guarded.read(startedOnRequest::getAsBoolean);
            // An operator's start counts while the queue manager is still away. A half-open trial does not.
            if (requested || state.kind() == PortState.Kind.STARTED) {
                started(LeftState.of(state), settings.initialState(),
                        requested || holdsStop || holds(LeftState::byFleet));
            }
        }
    }

    private boolean wouldStart(InitialState initial) {
        try {
            return !holdsStop && memory.read().map(LeftState::isStarted).orElse(initial == InitialState.STARTED);
        } catch (IOException damaged) {
            return false;
        }
    }

    private boolean holds(Predicate<LeftState> wanted) {
        try {
            return memory.read().filter(wanted).isPresent();
        } catch (IOException damaged) {
            return false;
        }
    }

    private void started(LeftState start, InitialState initial, boolean mustLast) {
        running = true;
        holdsStop = false;
        if (mustLast) {
            save(initial == InitialState.STARTED ? () -> memory.clear(start) : () -> write(start));
        } else if (initial == InitialState.STARTED) {
            try {
                memory.clear(start);
            } catch (IOException e) {
                // At most an earlier start stays saved, and the port says so if that ever overrides the setting.
            }
        }
    }

    /** A skipped message is still on its queue, so no look could tell that after a restart. */
    private synchronized void messageRemoved() {
        if (holdsStop && unsaved == null && !closed) {
            memory.recall().ifPresent(left -> save(() -> write(guarded.stoppingMessage.addTo(left))));
        }
    }

    /** Removes the text from a stop about this message, which only 0.14.0 or an earlier release can have saved. */
    synchronized void erase(String messageId) {
        if (unsaved == null && holds(left -> Sentence.names(left.reason(), messageId))) {
            memory.recall().ifPresent(left -> save(() -> write(left)));
        }
    }

    /**
     * Saves no quote, because an erasure cannot reach a server that is shut down. A full disk is no problem for a
     * state that it already holds.
     */
    private void write(LeftState state) throws IOException {
        LeftState left = state.withoutQuote();
        try {
            if (memory.read().filter(left::meansTheSameAs).isPresent()) {
                return;
            }
        } catch (IOException damaged) {
            // It is replaced below.
        }
        memory.write(left);
    }

    private void save(Change change) {
        unsaved = change;
        attempt();
    }

    private synchronized void attempt() {
        timer.cancel();
        if (unsaved == null) {
            return;
        }
        try {
            unsaved.apply();
            unsaved = null;
            if (!problem.plain().isEmpty()) {
                log.write(PortMessage.STATE_KEPT, guarded.identity.name(), memory);
            }
            problem = Sentence.of("");
        } catch (IOException e) {
            if (problem.plain().isEmpty() || closed) {
                log.write(PortMessage.STATE_NOT_KEPT, guarded.identity.name(), memory, e);
            }
            problem = Sentence.ofException(e)
                    .between("its state is not saved yet, so a restart may undo it: " + memory + ": ", "");
            retryLater();
        }
    }

    private void retryLater() {
        if (closed) {
            unsaved = null; // the file now belongs to the port's next deployment
            return;
        }
        try {
            timer = scheduler.schedule(RETRY, () -> guarded.change(() -> guarded.work.add(this::attempt)));
        } catch (RejectedExecutionException e) {
            // The server is going down, and closing the port makes the last attempt.
        }
    }

    synchronized void close() {
        closed = true;
        attempt();
    }
}
