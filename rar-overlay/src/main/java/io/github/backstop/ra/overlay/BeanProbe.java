// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.PayaraInvocation;
import io.github.backstop.platform.PrivateName;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;

/**
 * Finds out whether Payara or GlassFish can create a bean that has no container transaction. They swallow the failure,
 * and throw an unrelated exception once the message has been got, which would count against a good message. A delivery
 * without a message shows the same failure and costs nothing.
 */
final class BeanProbe {
    private static final String NOT_CREATED = "the server could not create the bean; its log says why";

    private BeanProbe() { }

    static void run(MessageEndpointFactory factory, Method onMessage) throws ResourceException, NoSuchMethodException {
        if (!PrivateName.PAYARA_ENDPOINT_FACTORY.isClassOf(factory)) {
            return;
        }
        try {
            MessageEndpoint endpoint = factory.createEndpoint(null);
            try {
                endpoint.beforeDelivery(onMessage);
                // Ending a call that never began throws only on a thread that has inherited another call.
                boolean missing = PayaraInvocation.isMissing();
                endpoint.afterDelivery();
                if (missing) {
                    throw new ResourceException(NOT_CREATED);
                }
            } finally {
                endpoint.release();
            }
        } catch (RuntimeException unrelated) {
            throw new ResourceException(NOT_CREATED);
        }
    }
}
