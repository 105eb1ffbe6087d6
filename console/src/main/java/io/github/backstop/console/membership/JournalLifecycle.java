// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.membership;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.fleet.journal.Journal;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.servlet.ServletContext;
import java.lang.management.ManagementFactory;

/** Runs the journal for as long as the console is deployed, and makes it injectable. */
@ApplicationScoped
public class JournalLifecycle {

    private Journal journal;

    /** Observing the event creates this bean, so that failures are recorded before anyone opens a page. */
    void deployed(@Observes @Initialized(ApplicationScoped.class) ServletContext console) { }

    @PostConstruct
    void start() {
        journal = Journal.start(ServerProperties.ofThisServer().all(), ManagementFactory.getPlatformMBeanServer());
    }

    @Produces
    Journal journal() {
        return journal;
    }

    /**
     * Runs after the observers that still need the journal. By the time it destroys beans, Payara loads no more of the
     * console's classes, and the waiting entries could not be saved.
     */
    void undeploying(@Observes @Priority(ObserverMethod.DEFAULT_PRIORITY + 1)
            @BeforeDestroyed(ApplicationScoped.class) ServletContext console) {
        stop();
    }

    @PreDestroy
    void stop() {
        journal.close();
    }
}
