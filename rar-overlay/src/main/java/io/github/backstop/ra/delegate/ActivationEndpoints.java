// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.ra.delegate.ibm.AdapterConsumer;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.overlay.GatedEndpointFactory;
import io.github.backstop.ra.overlay.TransactedBegin;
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
    private final GatedEndpointFactory factory;
    private final TransactedBegin begin;
    private final boolean needsBranch;
    private final AdapterConsumer.Endpoints around;

    /** @param needsBranch whether each delivery must run in a branch of the adapter's XAResource, if it has one */
    ActivationEndpoints(GatedEndpointFactory factory, TransactedBegin begin, boolean needsBranch,
                        AdapterConsumer.Endpoints around) {
        this.factory = factory;
        this.begin = begin;
        this.needsBranch = needsBranch;
        this.around = around;
    }

    /** Must precede the adapter's deactivation. */
    void close() {
        begin.close();
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource) throws UnavailableException {
        requireOpen();
        return guarded(factory.createEndpoint(forServer(resource)), resource);
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource resource, long timeout) throws UnavailableException {
        requireOpen();
        return guarded(factory.createEndpoint(forServer(resource), timeout), resource);
    }

    private XAResource forServer(XAResource resource) {
        return resource == null ? null : around.guarded(resource);
    }

    private void requireOpen() throws UnavailableException {
        if (begin.isClosed()) {
            throw new UnavailableException("the endpoint has been deactivated");
        }
    }

    private MessageEndpoint guarded(GatedEndpoint endpoint, XAResource resource) {
        if (needsBranch && resource != null) {
            endpoint.beginWith(begin);
        }
        return around.around(endpoint, resource != null);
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
