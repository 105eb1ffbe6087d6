// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.service;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.queues.PortDirectory;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import java.nio.file.Path;
import java.time.InstantSource;

/** Makes the services injectable. */
@ApplicationScoped
public class FailureServicesLifecycle {
    @Inject
    Journal journal;
    @Inject
    Fleet fleet;

    private FailureServices services;

    /** Observing the event creates this bean: causes must be kept from retention even if nobody opens a page. */
    void deployed(@Observes @Initialized(ApplicationScoped.class) ServletContext console) { }

    @PostConstruct
    void start() {
        services = new FailureServices(new PortDirectory(fleet.mbeans(), fleet), journal,
                Path.of(System.getProperty("java.io.tmpdir")), InstantSource.system());
    }

    @Produces
    FailedMessages messages() {
        return services.messages();
    }

    @Produces
    MessageContents contents() {
        return services.contents();
    }

    @Produces
    BulkJobs jobs() {
        return services.jobs();
    }

    /** Beans are destroyed in any order, and a job needs the journal for its last checkpoint. */
    void undeploying(@Observes @BeforeDestroyed(ApplicationScoped.class) ServletContext console) {
        stop();
    }

    @PreDestroy
    void stop() {
        services.close();
    }
}
