// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The one reading of this server's ports that all periodic work shares, because converting their attributes through JMX
 * costs far more than anything that is done with them. It always has the ports that are deployed now. Thread safe.
 */
public final class RecentPorts {
    /** Leaves time to publish a change within three seconds, and gives each period of the watch a new reading. */
    private static final Duration MAX_AGE = Duration.ofMillis(2500);
    /** After a slow reading, the tasks that waited for it must not each take another. */
    private static final Duration LEAST_USE = Duration.ofSeconds(1);

    private final Ports ports;
    private final LongSupplier nanoTime;
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private volatile long expiry;

    // guarded by this
    private Set<String> names = Set.of();
    private PortsReading reading;

    public RecentPorts(Ports ports, LongSupplier nanoTime) {
        this.ports = ports;
        this.nanoTime = nanoTime;
        expiry = nanoTime.getAsLong();
    }

    public synchronized PortsReading get() {
        long now = nanoTime.getAsLong();
        Set<String> deployed = ports.names();
        if (now - expiry >= 0 || !deployed.equals(names)) {
            changed.clear();
            reading = ports.readAt(Instant.now());
            names = deployed;
            long took = nanoTime.getAsLong() - now;
            expiry = now + Math.max(MAX_AGE.toNanos(), took + LEAST_USE.toNanos());
        } else if (!changed.isEmpty()) {
            reading = new PortsReading(reading.ports().stream().map(this::current).toList(), reading.at());
        }
        return reading;
    }

    private PortSignals current(PortSignals port) {
        String name = port.view().name();
        if (!changed.remove(name)) {
            return port;
        }
        return ports.signals(name).orElse(port);
    }

    /** Makes the next {@link #get} read this port again. Does not wait. */
    public void changed(String port) {
        changed.add(port);
    }

    /** Returns when the last reading will be too old, by {@link System#nanoTime}. */
    public long expiry() {
        return expiry;
    }
}
