// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.fleet.member.Fleet;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;

/** Lets other servers show the queues of this server's ports, even if nobody opens its own pages. */
@ApplicationScoped
public class QueueReportsLifecycle {
    @Inject
    Fleet fleet;
    @Inject
    PortRows rows;

    void deployed(@Observes @Initialized(ApplicationScoped.class) ServletContext console) {
        fleet.reportQueuesWith(rows::queueReports);
    }
}
