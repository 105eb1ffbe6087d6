// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.port.config.InitialState;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.StateRetention;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.FormerNames;
import io.github.backstop.port.status.StopWording;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateMemory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * Decides as what a port begins. A stop of all servers comes first, then what was kept, then initialState.
 *
 * <p>A server may deploy the console after the application, or not at all. Where servers share a journal, a port
 * therefore looks for such a stop in the database itself, and obeys the last answer if that fails or stays silent.
 */
final class FirstStart {
    private static final String SHARED_JOURNAL = "backstop.journal.dataSource";
    private static final String WAIT = "backstop.fleet.waitSeconds";
    private static final String DEFAULT_WAIT = "10";
    private static final Duration POLL = Duration.ofMillis(20);

    private final GuardedState guarded;
    private final StateMemory memory;
    private final PortScheduler scheduler;
    private final PortLog log = new PortLog();
    private boolean waited; // guarded by the port's lock
    private volatile String stoppedInDatabaseBy = "";
    /** Whether the database has said that there is no such stop. A console that knows none may lack the database. */
    private volatile boolean lifted;

    FirstStart(GuardedState guarded, StateMemory memory, PortScheduler scheduler) {
        this.guarded = guarded;
        this.memory = memory;
        this.scheduler = scheduler;
    }

    LeftState state(PortSettings settings) {
        String operator = stoppedInDatabaseBy.isEmpty()
                ? FormerNames.stoppedBy(guarded.identity, FirstStart::stoppedEverywhereBy) : stoppedInDatabaseBy;
        if (!operator.isEmpty()) {
            return new LeftState(StoppedBy.OPERATOR, guarded.now(), StopWording.ofAllServers(operator), true);
        }
        LeftState started = new LeftState(null, guarded.now(), "");
        Optional<LeftState> kept = settings.stateRetention() == StateRetention.NONE ? Optional.empty()
                : saved(settings).map(left -> left.byFleet() && lifted ? started : left);
        return kept.orElseGet(() -> settings.initialState() == InitialState.STARTED ? started
                : new LeftState(StoppedBy.INITIAL_STATE, guarded.now(), "initialState=STOPPED"));
    }

    void fleetStopLifted() {
        stoppedInDatabaseBy = "";
        lifted = true;
    }

    private Optional<LeftState> saved(PortSettings settings) {
        try {
            Optional<LeftState> saved = memory.read();
            saved.filter(left -> left.isStarted() && settings.initialState() == InitialState.STOPPED).ifPresent(left ->
                    log.write(PortMessage.SAVED_START, guarded.identity.name(), left.since(), memory));
            return saved;
        } catch (IOException e) {
            log.write(PortMessage.STATE_NOT_READ, guarded.identity.name(), memory, StateMemory.explain(e));
            // This owner raises an alert and is never saved, so the file stays until somebody decides.
            return Optional.of(new LeftState(StoppedBy.CONFIGURATION, guarded.now(), "its saved state in " + memory
                    + " may have been a stop, but " + e.getMessage() + ". Starting the port discards the file"));
        }
    }

    /**
     * Runs a start under the port's lock: at once, unless it is the port's first and the database must be asked.
     *
     * @param overtaken whether the port has been stopped meanwhile; the promise is then kept without a start
     */
    void whenReady(Runnable start, BooleanSupplier overtaken, CompletableFuture<PortState> promise) {
        String dataSource = ServerProperties.ofThisServer().get(SHARED_JOURNAL).orElse("").strip();
        boolean waits = !waited && !dataSource.isEmpty()
                && !ManagementFactory.getPlatformMBeanServer().isRegistered(console());
        waited = true;
        if (waits) {
            poll(FleetStops.read(dataSource), guarded.now().plusSeconds(waitSeconds()), start, overtaken, promise);
        } else {
            start.run();
        }
    }

    private void poll(CompletableFuture<Map<String, String>> stops, Instant deadline, Runnable start,
            BooleanSupplier overtaken, CompletableFuture<PortState> promise) {
        if (overtaken.getAsBoolean()) {
            guarded.work.add(() -> promise.complete(guarded.read(guarded::state)));
        } else if (stops.isDone()) {
            try {
                stoppedInDatabaseBy = FormerNames.stoppedBy(guarded.identity,
                        name -> stops.join().getOrDefault(name, ""));
                lifted = stoppedInDatabaseBy.isEmpty();
            } catch (CompletionException unreadable) {
                useKeptStops(unreadable.getCause().getMessage());
            }
            start.run();
        } else if (!guarded.now().isBefore(deadline)) {
            useKeptStops("no answer within " + WAIT);
            start.run();
        } else {
            try {
                scheduler.schedule(POLL, () -> guarded.change(() -> poll(stops, deadline, start, overtaken, promise)));
            } catch (RejectedExecutionException noTimer) {
                useKeptStops("the server has no timer with which to wait");
                start.run();
            }
        }
    }

    private void useKeptStops(String why) {
        log.write(PortMessage.STOPS_UNKNOWN, guarded.identity.name(), why);
        stoppedInDatabaseBy = FormerNames.stoppedBy(guarded.identity, FleetStops.kept()::stoppedBy);
    }

    private long waitSeconds() {
        String text = ServerProperties.ofThisServer().get(WAIT).orElse(DEFAULT_WAIT).strip();
        if (!text.matches("\\d{1,4}")) {
            log.write(PortMessage.INVALID_WAIT, guarded.identity.name(), WAIT, text, DEFAULT_WAIT);
            return Long.parseLong(DEFAULT_WAIT);
        }
        return Long.parseLong(text);
    }

    static String stoppedEverywhereBy(String port) {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer().invoke(console(), "stoppedEverywhereBy",
                    new Object[] {port}, new String[] {String.class.getName()});
        } catch (JMException | JMRuntimeException noConsole) {
            return "";
        }
    }

    private static ObjectName console() {
        try {
            return new ObjectName("io.github.backstop:type=Fleet");
        } catch (JMException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
