// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Watches the brokers of wrapped adapters, which reconnect without telling anyone. One watch for each factory. */
public final class BrokerWatches {
    private final PortWork work;
    private final PortScheduler scheduler;
    // guarded by this
    private final Map<String, BrokerWatch> watches = new HashMap<>();

    public BrokerWatches(PortWork work, PortScheduler scheduler) {
        this.work = work;
        this.scheduler = scheduler;
    }

    /**
     * Returns a delegate whose broker is watched while it is active.
     *
     * @param commits counts the port's committed deliveries
     */
    public Delegate watching(Delegate delegate, DelegateSource source, LongSupplier commits) {
        BrokerPing ping = new BrokerPing(source);
        return ping.factoryName().isBlank() ? delegate : new Watched(delegate, ping, commits);
    }

    private synchronized void add(BrokerPing ping, BrokerWatch.Port port) {
        watches.computeIfAbsent(ping.factoryName(), name -> new BrokerWatch(ping, work, scheduler)).add(port);
    }

    private synchronized void remove(BrokerPing ping, BrokerWatch.Port port) {
        watches.computeIfPresent(ping.factoryName(), (name, watch) -> watch.remove(port) ? null : watch);
    }

    private final class Watched implements Delegate {
        private final Delegate delegate;
        private final BrokerPing ping;
        private final LongSupplier commits;
        // the port calls from one thread at a time, but not always from the same one
        private volatile BrokerWatch.Port port;

        Watched(Delegate delegate, BrokerPing ping, LongSupplier commits) {
            this.delegate = delegate;
            this.ping = ping;
            this.commits = commits;
        }

        @Override
        public void activate(Activation activation) throws Exception {
            delegate.activate(activation);
            // a port that can choose messages has a connection of its own, and watches that
            if (!choosesMessages(activation.settings())) {
                port = new BrokerWatch.Port(activation, commits, ping.source().provider().givesUpReconnecting());
                add(ping, port);
            }
        }

        @Override
        public void deactivate() throws Exception {
            if (port != null) {
                remove(ping, port);
                port = null;
            }
            delegate.deactivate();
        }

        @Override
        public boolean choosesMessages(PortSettings settings) {
            return delegate.choosesMessages(settings);
        }

        @Override
        public String consumer() {
            return delegate.consumer();
        }
    }
}
