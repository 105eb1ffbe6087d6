// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionManager;

/** The factory of the {@code jakarta.jms.QueueConnectionFactory} connection definition. */
public class BackstopQueueConnectionFactory extends BackstopConnectionFactory {
    private static final long serialVersionUID = 1L;

    BackstopQueueConnectionFactory(BackstopManagedConnectionFactory factory, ConnectionManager manager) {
        super(factory, manager);
    }
}
