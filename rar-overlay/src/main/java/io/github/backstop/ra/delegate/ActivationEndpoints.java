// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.port.Activation;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.overlay.GatedEndpointFactory;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;

/**
 * The endpoint factory of one activation. Artemis may try to connect once more after a deactivation. If the port has
 * started again by then, that attempt must get no endpoint, or it would open a consumer that no stop closes.
 */
final class ActivationEndpoints implements MessageEndpointFactory {
    private final GatedEndpointFactory factory;
    private final Activation activation;
    private final String bean;
    private final boolean needsBranch;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param needsBranch whether each delivery must run in a branch of the adapter's XAResource, if it has one */
    ActivationEndpoints(GatedEndpointFactory factory, Activation activation, String bean, boolean needsBranch) {
        this.factory = factory;
        this.activation = activation;
        this.bean = bean;
        this.needsBranch = needsBranch;
    }

    /** Must precede the adapter's deactivation: see {@link TransactedEndpoint}. */
    void close() {
        closed.countDown();
        activation.beanLeft(bean);
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Returns true as soon as it is closed, or false after the time. */
    boolean awaitClose(Duration time) throws InterruptedException {
        return closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    void beanAvailable() {
        activation.beanAvailable(bean);
    }

    void beanUnavailable(Throwable cause) {
        activation.beanUnavailable(bean, cause);
        if (isClosed()) {
            activation.beanLeft(bean);
        }
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource) throws UnavailableException {
        return create(resource, () -> factory.createEndpoint(resource));
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource, long timeout) throws UnavailableException {
        return create(resource, () -> factory.createEndpoint(resource, timeout));
    }

    private MessageEndpoint create(XAResource resource, TransactedEndpoint.Source source) throws UnavailableException {
        if (isClosed()) {
            throw new UnavailableException("the endpoint has been deactivated");
        }
        GatedEndpoint endpoint = source.create();
        return needsBranch && resource != null ? new TransactedEndpoint(endpoint, source, this) : endpoint;
    }

    @Override
    public boolean isDeliveryTransacted(Method method) throws NoSuchMethodException {
        return factory.isDeliveryTransacted(method);
    }

    @Override
    public String getActivationName() {
        return factory.getActivationName();
    }

    @Override
    public Class<?> getEndpointClass() {
        return factory.getEndpointClass();
    }
}
