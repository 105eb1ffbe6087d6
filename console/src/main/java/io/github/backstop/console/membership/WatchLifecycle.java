// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.membership;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import io.github.backstop.fleet.watch.WebhookProbe;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import java.lang.management.ManagementFactory;

/** Runs the watch for as long as the console is deployed. */
@ApplicationScoped
public class WatchLifecycle {
    @Inject
    Journal journal;
    @Inject
    Fleet fleet;

    private final PortActivity activity = new PortActivity();
    private Watch watch;
    private WatchSettings settings;

    /** Observing the event creates this bean. */
    void deployed(@Observes @Initialized(ApplicationScoped.class) ServletContext console) { }

    @PostConstruct
    void start() {
        settings = WatchSettings.ofThisServer();
        watch = new Watch(ManagementFactory.getPlatformMBeanServer(), fleet, journal.database(), activity, settings);
        watch.start();
    }

    /** Not a bean with a proxy, which the watch's threads could not call. */
    @Produces
    PortActivity activity() {
        return activity;
    }

    @Produces
    WebhookProbe probe() {
        return new WebhookProbe(settings, journal.database().serverName());
    }

    void undeploying(@Observes @BeforeDestroyed(ApplicationScoped.class) ServletContext console) {
        stop();
    }

    @PreDestroy
    void stop() {
        watch.close();
    }
}
