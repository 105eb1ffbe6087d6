// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/**
 * Finds out whether Payara or GlassFish can create a bean that has no container transaction. They swallow the failure,
 * and throw an unrelated exception once the message has been got, which would count against a good message. A delivery
 * without a message shows the same failure and costs nothing.
 */
final class BeanProbe {

    private static final String HIDES_FAILURES = "com.sun.enterprise.connectors.inbound.ConnectorMessageBeanClient";

    private BeanProbe() { }

    static void run(MessageEndpointFactory factory) throws ResourceException, NoSuchMethodException {
        if (!factory.getClass().getName().equals(HIDES_FAILURES)) {
            return;
        }
        try {
            MessageEndpoint endpoint = factory.createEndpoint(null);
            try {
                endpoint.beforeDelivery(GatedEndpoint.ON_MESSAGE);
                endpoint.afterDelivery();
            } finally {
                endpoint.release();
            }
        } catch (RuntimeException unrelated) {
            throw new ResourceException("the server could not create the bean; its log says why");
        }
    }
}
