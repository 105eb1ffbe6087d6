// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.port.Activation;
import jakarta.resource.ResourceException;
import java.lang.reflect.Method;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets {@code beforeDelivery} return only with the wrapped adapter's session open and in a transaction. Otherwise
 * ActiveMQ acknowledges a message that the bean has not seen. That happens in two ways:
 *
 * <ul>
 * <li>Payara returns normally when it cannot create the bean or, at a shutdown, begin a transaction.
 * <li>A deactivation closes a session at once unless its branch has started.
 * </ul>
 *
 * <p>While the server begins no transaction, this waits and tries again. An exception would make ActiveMQ hold the
 * message until its consumer closes, and other adapters count a delivery. One serves all endpoints of an activation.
 */
public final class TransactedBegin {
    private static final long FIRST_PAUSE_MILLIS = 250;
    private static final long LONGEST_PAUSE_MILLIS = 10_000;

    private final Activation activation;
    private final String bean;
    private final CountDownLatch closed = new CountDownLatch(1);

    public TransactedBegin(Activation activation, String bean) {
        this.activation = activation;
        this.bean = bean;
    }

    /** Must precede the adapter's deactivation. */
    public void close() {
        closed.countDown();
        activation.beanLeft(bean);
    }

    public boolean isClosed() {
        return closed.getCount() == 0;
    }

    void begin(ObservedEndpoint endpoint, Method method) throws NoSuchMethodException, ResourceException {
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            try {
                attempt(endpoint, method);
                activation.beanAvailable(bean);
                return;
            } catch (ResourceException | RuntimeException e) {
                if (e instanceof GateClosedException || isClosed() || endpoint.hasResourceFailed()) {
                    throw e;
                }
                activation.beanUnavailable(bean, e);
                endpoint.releaseServersEndpoint(); // the server may have given up on it
                if (isClosedWithin(pause)) {
                    activation.beanLeft(bean);
                    throw e;
                }
            }
        }
    }

    private void attempt(ObservedEndpoint endpoint, Method method) throws NoSuchMethodException, ResourceException {
        endpoint.beginOnce(method);
        try {
            endpoint.requireTransaction();
            // In this order: a deactivation that is not seen here finds the branch, and waits for its end.
            if (isClosed()) {
                throw new ResourceException("the port has stopped meanwhile");
            }
        } catch (ResourceException refusal) {
            endpoint.forbidCommit();
            try {
                endpoint.afterDelivery();
            } catch (ResourceException | RuntimeException e) {
                refusal.addSuppressed(e);
            }
            throw refusal;
        }
    }

    private boolean isClosedWithin(long millis) {
        try {
            return closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the server wants its thread back
            return true;
        }
    }
}
