// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A clock and a scheduler that stand still until the test moves them. */
public final class VirtualTime extends Clock implements PortScheduler {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Instant now = START;
    private final List<Due> due = new ArrayList<>();

    private record Due(Instant at, Runnable task) { }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        Due entry = new Due(now.plus(delay), task);
        due.add(entry);
        return () -> due.remove(entry);
    }

    public int timers() {
        return due.size();
    }

    /** As on a real machine, its monotonic clock has nothing to do with the time of day. */
    PortTime asPortTime() {
        return new PortTime() {
            @Override
            public Clock clock() {
                return VirtualTime.this;
            }

            @Override
            public long nanos() {
                return Duration.between(START, now).toNanos();
            }

            @Override
            public Timer schedule(Duration delay, Runnable task) {
                return VirtualTime.this.schedule(delay, task);
            }
        };
    }

    void cancelTimers() {
        due.clear();
    }

    public void advance(Duration step) {
        now = now.plus(step);
        if (due.isEmpty()) {
            return;
        }
        List<Due> ripe = due.stream().filter(entry -> !entry.at().isAfter(now)).toList();
        due.removeAll(ripe);
        ripe.forEach(entry -> entry.task().run());
    }

    /** One thread spends time in a call. A negative step takes it back afterwards, for all other threads. */
    void shift(Duration step) {
        now = now.plus(step);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
