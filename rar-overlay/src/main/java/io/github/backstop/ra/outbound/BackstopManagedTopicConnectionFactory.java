// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionManager;
import java.util.Objects;

/** The connection definition for {@code jakarta.jms.TopicConnectionFactory}. */
public class BackstopManagedTopicConnectionFactory extends BackstopManagedConnectionFactory {
    private static final long serialVersionUID = 1L;

    @Override
    BackstopConnectionFactory connectionFactory(ConnectionManager manager) {
        return new BackstopTopicConnectionFactory(this, manager);
    }

    // Connectors requires equals and hashCode of each class in ra.xml, and servers validate that

    @Override
    public boolean equals(Object other) {
        return other instanceof BackstopManagedTopicConnectionFactory && super.equals(other);
    }

    @Override
    public int hashCode() {
        return Objects.hash("Topic", super.hashCode());
    }
}
