// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionManager;
import java.util.Objects;

/** The connection definition for {@code jakarta.jms.QueueConnectionFactory}. */
public class BackstopManagedQueueConnectionFactory extends BackstopManagedConnectionFactory {
    private static final long serialVersionUID = 1L;

    @Override
    BackstopConnectionFactory connectionFactory(ConnectionManager manager) {
        return new BackstopQueueConnectionFactory(this, manager);
    }

    // Connectors requires equals and hashCode of each class in ra.xml, and servers validate that

    @Override
    public boolean equals(Object other) {
        return other instanceof BackstopManagedQueueConnectionFactory && super.equals(other);
    }

    @Override
    public int hashCode() {
        return Objects.hash("Queue", super.hashCode());
    }
}
