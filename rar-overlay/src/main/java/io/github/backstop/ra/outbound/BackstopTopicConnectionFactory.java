// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionManager;

/** The factory of the {@code jakarta.jms.TopicConnectionFactory} connection definition. */
public class BackstopTopicConnectionFactory extends BackstopConnectionFactory {
    private static final long serialVersionUID = 1L;

    BackstopTopicConnectionFactory(BackstopManagedConnectionFactory factory, ConnectionManager manager) {
        super(factory, manager);
    }
}
