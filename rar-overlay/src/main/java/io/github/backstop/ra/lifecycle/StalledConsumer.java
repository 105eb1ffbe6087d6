// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.overlay.TransactedBegin;
import io.github.backstop.ra.support.Backoff;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortWork;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Closes a wrapped adapter's consumer while the server cannot begin a delivery, since its sessions would wait on the
 * server's threads. A timer probes with a delivery without a message, and the consumer opens again when that begins.
 *
 * <p>The provider's own limit counts each closing as a delivery. So if the probe has passed and real deliveries still
 * do not begin, the consumer stays open.
 */
public final class StalledConsumer implements Delegate, TransactedBegin.Listener {
    /** Almost two seconds, so that a passing fault does not cost the consumer. */
    private static final int CLOSE_AT_FAILURE = 4;

    private final String port;
    private final String bean;
    private final Delegate consumer;
    private final MessageEndpointFactory endpoints;
    private final PortWork server;
    private final AtomicInteger failures = new AtomicInteger();

    // guarded by this
    private final Backoff backoff = new Backoff();
    private Activation current;
    private boolean open;
    private PortScheduler.Timer timer = () -> { };

    /** @param endpoints the server's */
    public StalledConsumer(String port, String bean, Delegate consumer, MessageEndpointFactory endpoints,
                           PortWork server) {
        this.port = port;
        this.bean = bean;
        this.consumer = consumer;
        this.endpoints = endpoints;
        this.server = server;
    }

    @Override
    public synchronized void activate(Activation activation) throws Exception {
        failures.set(0);
        consumer.activate(activation);
        current = activation;
        open = true;
    }

    @Override
    public synchronized void deactivate() throws Exception {
        timer.cancel();
        if (current != null) {
            current.beanLeft(bean);
            current = null;
        }
        if (open) {
            open = false;
            consumer.deactivate();
        }
    }

    @Override
    public boolean choosesMessages(PortSettings settings) {
        return consumer.choosesMessages(settings);
    }

    @Override
    public String consumer() {
        return consumer.consumer();
    }

    @Override
    public void notBegun() {
        if (failures.incrementAndGet() == CLOSE_AT_FAILURE) {
            OwnThreads.start("stall", port, this::close);
        }
    }

    @Override
    public void begun() {
        failures.set(0);
    }

    private synchronized void close() {
        if (!open || failures.get() < CLOSE_AT_FAILURE) {
            return;
        }
        open = false;
        try {
            consumer.deactivate();
        } catch (Exception e) {
            current.connectionLost(e);
            return;
        }
        backoff.reset();
        Activation activation = current;
        OwnThreads.start("probe", port, () -> sendProbe(activation));
    }

    private void sendProbe(Activation activation) {
        try {
            server.execute(() -> probe(activation));
        } catch (RuntimeException noThread) {
            failed(activation, noThread);
        }
    }

    private void probe(Activation activation) {
        Runnable next;
        try {
            MessageEndpoint endpoint = endpoints.createEndpoint(null);
            try {
                endpoint.beforeDelivery(GatedEndpoint.ON_MESSAGE);
                endpoint.afterDelivery();
            } finally {
                endpoint.release();
            }
            next = () -> reopen(activation);
        } catch (ResourceException | NoSuchMethodException | RuntimeException | LinkageError e) {
            next = () -> failed(activation, e);
        }
        OwnThreads.start("stall", port, next);
    }

    private synchronized void failed(Activation activation, Throwable cause) {
        if (activation == current && !open) {
            activation.beanUnavailable(bean, cause);
            timer = activation.time().schedule(backoff.next(),
                    () -> OwnThreads.start("probe", port, () -> sendProbe(activation)));
        }
    }

    private synchronized void reopen(Activation activation) {
        if (activation != current || open || !activation.isCurrent()) {
            return;
        }
        activation.beanAvailable(bean);
        try {
            consumer.activate(activation);
            open = true;
        } catch (Exception e) {
            activation.connectionLost(e);
        }
    }
}
