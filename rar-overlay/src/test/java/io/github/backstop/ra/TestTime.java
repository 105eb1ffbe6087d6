// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.PortScheduler;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An adapter's time, which passes as the system's does until a test stops it or skips some. Thread safe. */
public final class TestTime extends AdapterTime {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    private volatile boolean limitsHeld;

    // guarded by this
    private final Set<Alarm> alarms = new LinkedHashSet<>();
    private long ahead;
    private boolean stopped;
    private long stoppedAt;
    private Instant stoppedOn;

    /** Returns an adapter that runs in this time. */
    public BackstopResourceAdapter newAdapter() {
        return new BackstopResourceAdapter(this);
    }

    /** While they are held, a port waits for a call however long it takes. Clocks and timers go on. */
    public void holdLimits(boolean held) {
        limitsHeld = held;
    }

    /** From now on only {@link #skip} moves the clocks, the timers and the time limits. */
    public synchronized void stop() {
        stoppedAt = systemNanos();
        stoppedOn = stopped ? stoppedOn : Instant.now();
        stopped = true;
    }

    public synchronized void resume() {
        ahead -= stopped ? System.nanoTime() - stoppedAt : 0;
        stopped = false;
        skip(Duration.ZERO);
    }

    /** The timers that become due run on their own threads, so wait for their effect. */
    public synchronized void skip(Duration step) {
        ahead += step.toNanos();
        alarms.removeIf(alarm -> alarm.executor.isShutdown());
        alarms.forEach(Alarm::set);
    }

    private long systemNanos() {
        return stopped ? stoppedAt : System.nanoTime();
    }

    @Override
    public synchronized long nanos() {
        return systemNanos() + ahead;
    }

    private synchronized Instant now() {
        return (stopped ? stoppedOn : Instant.now()).plusNanos(ahead);
    }

    @Override
    public Clock clock() {
        InstantSource source = this::now;
        return source.withZone(ZoneOffset.UTC);
    }

    @Override
    public boolean completes(Future<?> call, Duration limit) throws ExecutionException, InterruptedException {
        long deadline = nanos() + limit.toNanos();
        while (!super.completes(call, LOOK_AGAIN)) {
            if (!limitsHeld && nanos() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public PortScheduler on(ScheduledExecutorService executor) {
        return (delay, task) -> {
            synchronized (this) {
                Alarm alarm = new Alarm(executor, nanos() + TimeUnit.NANOSECONDS.convert(delay), task);
                alarm.set();
                alarms.add(alarm);
                return alarm;
            }
        };
    }

    private final class Alarm implements Timer {
        private final ScheduledExecutorService executor;
        private final long due;
        private final Runnable task;
        private Future<?> ringing;

        Alarm(ScheduledExecutorService executor, long due, Runnable task) {
            this.executor = executor;
            this.due = due;
            this.task = task;
        }

        void set() {
            if (ringing != null) {
                ringing.cancel(false);
            }
            ringing = executor.schedule(this::ring, due - nanos(), TimeUnit.NANOSECONDS);
        }

        /** It rings early only if the time was stopped, and is set again when the time moves. */
        private void ring() {
            synchronized (TestTime.this) {
                if (nanos() - due < 0 || !alarms.remove(this)) {
                    return;
                }
            }
            task.run();
        }

        @Override
        public void cancel() {
            synchronized (TestTime.this) {
                alarms.remove(this);
                ringing.cancel(false);
            }
        }
    }
}
