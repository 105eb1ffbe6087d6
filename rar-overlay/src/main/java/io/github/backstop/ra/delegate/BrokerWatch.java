// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Tells the ports that share a connection factory whether their broker answers. One ping runs at a time. */
final class BrokerWatch {
    /** Between pings, and the time that one may take. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final BrokerPing ping;
    private final PortWork work;
    private final PortScheduler scheduler;
    private final List<Port> ports = new CopyOnWriteArrayList<>();
    private final AtomicBoolean pinging = new AtomicBoolean();
    // guarded by this; null while there is no port
    private PortScheduler.Timer next;

    /** One life of a port's consumer. */
    static final class Port {
        private final Activation activation;
        private final LongSupplier commits;
        private final boolean reactivates;
        private volatile long seen;
        private volatile boolean lost;

        /** @param reactivates whether the adapter cannot be relied on to come back after an outage */
        Port(Activation activation, LongSupplier commits, boolean reactivates) {
            this.activation = activation;
            this.commits = commits;
            this.reactivates = reactivates;
            seen = commits.getAsLong();
        }

        private boolean hasCommitted() {
            long before = seen;
            seen = commits.getAsLong();
            if (seen != before) {
                lost = false;
            }
            return seen != before;
        }

        private void unreachable(String factory, Sentence why) {
            lost = true;
            activation.brokerUnreachable(factory, why);
        }

        private void reachable() {
            if (lost && reactivates) {
                activation.connectionOutdated(new JMSException("the broker is back, so the adapter is restarted"));
            } else {
                activation.brokerReachable();
            }
        }
    }

    BrokerWatch(BrokerPing ping, PortWork work, PortScheduler scheduler) {
        this.ping = ping;
        this.work = work;
        this.scheduler = scheduler;
    }

    synchronized void add(Port port) {
        ports.add(port);
        if (next == null) {
            schedule();
        }
    }

    /** Returns true if that was the last port. */
    synchronized boolean remove(Port port) {
        ports.remove(port);
        if (ports.isEmpty() && next != null) {
            next.cancel();
            next = null;
        }
        return ports.isEmpty();
    }

    private synchronized void schedule() {
        if (next != null) {
            next.cancel(); // a full heap can make a check run twice
        }
        try {
            next = ports.isEmpty() ? null : scheduler.schedule(INTERVAL, this::check);
        } catch (RejectedExecutionException e) {
            next = null; // the adapter is stopping
        }
    }

    private void check() {
        schedule();
        List<Port> idle = ports.stream().filter(port -> !port.hasCommitted()).toList();
        // A commit proves the connection, even if the factory's pool is exhausted.
        report(ports.stream().filter(port -> !idle.contains(port)).toList(), Optional.empty());
        if (idle.isEmpty()) {
            return;
        }
        if (pinging.getAndSet(true)) {
            report(idle, Optional.of(Sentence.of("no answer within " + INTERVAL.toSeconds() + " s")));
            return;
        }
        try {
            work.execute(() -> ping(idle));
        } catch (RuntimeException | OutOfMemoryError noThread) {
            pinging.set(false);
            AdapterMessage.PROVIDER_ERROR.debug(ping.factoryName(), noThread);
        }
    }

    private void ping(List<Port> idle) {
        try {
            report(idle, ping.failure());
        } finally {
            pinging.set(false);
        }
    }

    private void report(List<Port> to, Optional<Sentence> failure) {
        to.stream().filter(ports::contains).forEach(port -> failure.ifPresentOrElse(
                why -> port.unreachable(ping.factoryName(), why), port::reachable));
    }
}
