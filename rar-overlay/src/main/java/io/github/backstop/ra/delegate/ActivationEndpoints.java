// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import javax.transaction.xa.XAResource;

/**
 * The endpoint factory of one activation. Artemis may try to connect once more after a deactivation. If the port has
 * started again by then, that attempt must get no endpoint, or it would open a consumer that no stop closes.
 */
final class ActivationEndpoints implements MessageEndpointFactory {
    private final MessageEndpointFactory factory;
    private volatile boolean closed;

    ActivationEndpoints(MessageEndpointFactory factory) {
        this.factory = factory;
    }

    void close() {
        closed = true;
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource) throws UnavailableException {
        requireOpen();
        return factory.createEndpoint(resource);
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource, long timeout) throws UnavailableException {
        requireOpen();
        return factory.createEndpoint(resource, timeout);
    }

    private void requireOpen() throws UnavailableException {
        if (closed) {
            throw new UnavailableException("the endpoint has been deactivated");
        }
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
