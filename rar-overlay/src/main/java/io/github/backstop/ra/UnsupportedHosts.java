// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/** Refuses hosts in which a port would lose messages. */
final class UnsupportedHosts {
    private static final String SPRING_JCA = "org.springframework.jms.listener.endpoint.JmsMessageEndpointFactory";

    private UnsupportedHosts() { }

    static void refuse(MessageEndpointFactory factory) throws NotSupportedException {
        for (Class<?> type = factory.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(SPRING_JCA)) {
                throw new NotSupportedException("Spring's JCA container (JmsMessageEndpointManager, "
                        + "DefaultJcaListenerContainerFactory) is not supported, because it commits failed messages: "
                        + "its listener adapter logs the exception and returns. Use a message-driven bean, or Spring's "
                        + "DefaultMessageListenerContainer on a connection factory with applicationSessions=WEBSPHERE");
            }
        }
    }
}
