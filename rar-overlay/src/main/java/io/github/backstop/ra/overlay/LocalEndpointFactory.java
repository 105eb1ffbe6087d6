// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;

/**
 * Makes the endpoints of a host without a transaction manager. The port runs each delivery in a local transaction of
 * its session, so the endpoints get no XAResource.
 */
public interface LocalEndpointFactory extends MessageEndpointFactory {

    @Override
    default boolean isDeliveryTransacted(Method method) {
        return true;
    }
}
