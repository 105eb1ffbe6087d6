// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.ra.overlay.GateClosedException;
import io.github.backstop.ra.overlay.GatedEndpoint;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Method;
import java.time.Duration;

/**
 * Returns from {@code beforeDelivery} only with the adapter's session open and in a transaction. Otherwise ActiveMQ
 * acknowledges a message that the bean has not seen. That happens in two ways:
 *
 * <ul>
 * <li>Payara returns normally when it cannot create the bean or, at a shutdown, begin a transaction.
 * <li>A deactivation closes a session at once unless its branch has started.
 * </ul>
 *
 * <p>While the server begins no transaction, this waits and tries again. An exception would make ActiveMQ hold the
 * message until its consumer closes, and other adapters count a delivery. Used by one thread at a time.
 */
final class TransactedEndpoint implements MessageEndpoint, MessageListener {
    private static final long FIRST_PAUSE_MILLIS = 250;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    private final Source source;
    private final ActivationEndpoints activation;
    private GatedEndpoint endpoint; // null after a failed attempt

    /** Makes an endpoint for the same XAResource. */
    interface Source {
        GatedEndpoint create() throws UnavailableException;
    }

    TransactedEndpoint(GatedEndpoint endpoint, Source source, ActivationEndpoints activation) {
        this.endpoint = endpoint;
        this.source = source;
        this.activation = activation;
    }

    @Override
    public void beforeDelivery(Method method) throws NoSuchMethodException, ResourceException {
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            try {
                begin(method);
                activation.beanAvailable();
                return;
            } catch (ResourceException | RuntimeException e) {
                if (e instanceof GateClosedException || activation.isClosed()
                        || (endpoint != null && endpoint.hasResourceFailed())) {
                    throw e;
                }
                activation.beanUnavailable(e);
                release(); // the server may have given up on this one
                if (isClosedWithin(Duration.ofMillis(pause))) {
                    throw e;
                }
            }
        }
    }

    private void begin(Method method) throws NoSuchMethodException, ResourceException {
        if (endpoint == null) {
            endpoint = source.create();
        }
        endpoint.beforeDelivery(method);
        try {
            endpoint.requireTransaction();
            // In this order: a deactivation that is not seen here finds the branch, and waits for its end.
            if (activation.isClosed()) {
                throw new ResourceException("the port has stopped meanwhile");
            }
        } catch (ResourceException refusal) {
            abandon(refusal);
            throw refusal;
        }
    }

    private void abandon(ResourceException refusal) {
        endpoint.forbidCommit();
        try {
            endpoint.afterDelivery();
        } catch (ResourceException | RuntimeException e) {
            refusal.addSuppressed(e);
        }
    }

    private boolean isClosedWithin(Duration time) {
        try {
            return activation.awaitClose(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the server wants its thread back
            return true;
        }
    }

    @Override
    public void onMessage(Message message) {
        if (endpoint == null) {
            throw new IllegalStateException("no delivery has begun");
        }
        endpoint.onMessage(message);
    }

    @Override
    public void afterDelivery() throws ResourceException {
        if (endpoint == null) {
            throw new jakarta.resource.spi.IllegalStateException("no delivery has begun");
        }
        endpoint.afterDelivery();
    }

    @Override
    public void release() {
        GatedEndpoint released = endpoint;
        endpoint = null;
        if (released != null) {
            released.release();
        }
    }
}
