// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.retention.LeftState;
import io.github.backstop.port.retention.StateMemory;
import io.github.backstop.port.settings.InitialState;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.StateRetention;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * Decides as what a port begins. A stop of all servers comes first, then what was kept, then initialState.
 *
 * <p>Only the console knows of such a stop, and a server may deploy it after the application. Where servers share a
 * journal, a port therefore waits a little for the console, and starts anyway if it does not come.
 */
final class FirstStart {
    private static final String SHARED_JOURNAL = "backstop.journal.dataSource";
    private static final String WAIT = "backstop.fleet.waitSeconds";
    private static final String DEFAULT_WAIT = "30";
    private static final Duration POLL = Duration.ofMillis(200);

    private final GuardedState guarded;
    private final StateMemory memory;
    private final PortScheduler scheduler;
    private final PortLog log = new PortLog();
    private boolean waited; // guarded by the port's lock

    FirstStart(GuardedState guarded, StateMemory memory, PortScheduler scheduler) {
        this.guarded = guarded;
        this.memory = memory;
        this.scheduler = scheduler;
    }

    LeftState state(PortSettings settings) {
        String operator = stoppedEverywhereBy();
        if (!operator.isEmpty()) {
            return new LeftState(StoppedBy.OPERATOR, guarded.now(), operator + " stopped it on all servers");
        }
        Optional<LeftState> kept = settings.stateRetention() == StateRetention.NONE ? Optional.empty()
                : memory.recall();
        return kept.orElseGet(() -> settings.initialState() == InitialState.STARTED
                ? new LeftState(null, guarded.now(), "")
                : new LeftState(StoppedBy.INITIAL_STATE, guarded.now(), "initialState=STOPPED"));
    }

    /**
     * Runs a start under the port's lock: at once, unless it is the port's first and the console is still to come.
     *
     * @param overtaken whether the port has been stopped meanwhile; the promise is then kept without a start
     */
    void whenReady(Runnable start, BooleanSupplier overtaken, CompletableFuture<PortState> promise) {
        boolean waits = !waited && System.getProperty(SHARED_JOURNAL) != null;
        waited = true;
        if (waits) {
            poll(guarded.now().plusSeconds(waitSeconds()), true, start, overtaken, promise);
        } else {
            start.run();
        }
    }

    private void poll(Instant deadline, boolean first, Runnable start, BooleanSupplier overtaken,
            CompletableFuture<PortState> promise) {
        if (overtaken.getAsBoolean()) {
            guarded.work.add(() -> promise.complete(guarded.read(guarded::state)));
        } else if (ManagementFactory.getPlatformMBeanServer().isRegistered(console())) {
            start.run();
        } else if (!guarded.now().isBefore(deadline)) {
            if (!first) {
                log.write(PortMessage.NO_CONSOLE, guarded.identity.name(), WAIT);
            }
            start.run();
        } else {
            try {
                scheduler.schedule(POLL, () -> guarded.change(() -> poll(deadline, false, start, overtaken, promise)));
            } catch (RejectedExecutionException noTimer) {
                start.run();
            }
        }
    }

    private long waitSeconds() {
        String text = System.getProperty(WAIT, DEFAULT_WAIT).strip();
        if (!text.matches("\\d{1,4}")) {
            log.write(PortMessage.INVALID_WAIT, guarded.identity.name(), WAIT, text, DEFAULT_WAIT);
            return Long.parseLong(DEFAULT_WAIT);
        }
        return Long.parseLong(text);
    }

    private String stoppedEverywhereBy() {
        try {
            return System.getProperty(SHARED_JOURNAL) == null ? ""
                    : (String) ManagementFactory.getPlatformMBeanServer().invoke(console(), "stoppedEverywhereBy",
                            new Object[] {guarded.identity.name()}, new String[] {String.class.getName()});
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
