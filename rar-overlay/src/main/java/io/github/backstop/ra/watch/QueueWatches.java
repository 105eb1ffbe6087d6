// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** An adapter's queue watches: one for each way to connect, so that a silent queue manager holds up no other. */
public final class QueueWatches {

    private record Key(Object connection, QueueWatchSettings settings) { }

    private final Clock clock;
    private final PortWork work;
    private final PortScheduler scheduler;
    private final QueueWarnings warnings = new QueueWarnings();
    private final AtomicInteger ports = new AtomicInteger();
    // guarded by this
    private final Map<Key, QueueDepthWatch> watches = new HashMap<>();

    public QueueWatches(Clock clock, PortWork work, PortScheduler scheduler) {
        this.clock = clock;
        this.work = work;
        this.scheduler = scheduler;
    }

    /**
     * Starts to poll a port's queues, unless the interval is zero.
     *
     * @param connection equal for ports that may share a connection: same address, security and credentials
     * @return what stops it
     */
    public synchronized Runnable start(PortWatch port, Object connection, QueueWatchSettings settings) {
        if (settings.interval().isZero()) {
            return () -> { };
        }
        Key key = new Key(connection, settings);
        port.join(watches.computeIfAbsent(key,
                absent -> new QueueDepthWatch(settings, clock, work, scheduler, warnings, ports)));
        return () -> stop(key, port);
    }

    private synchronized void stop(Key key, PortWatch port) {
        watches.computeIfPresent(key, (present, watch) -> watch.remove(port) ? null : watch);
    }
}
