// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.membership;

import io.github.backstop.console.pages.html.ConsoleVersion;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.Ports;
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
import javax.management.MBeanServer;

/** Keeps this server in the fleet for as long as the console is deployed, and makes the fleet injectable. */
@ApplicationScoped
public class FleetLifecycle {
    @Inject
    Journal journal;

    private Fleet fleet;

    /** Observing the event creates this bean: a server must obey commands even if nobody opens its pages. */
    void deployed(@Observes @Initialized(ApplicationScoped.class) ServletContext console) { }

    @PostConstruct
    void start() {
        fleet = new Fleet(ManagementFactory.getPlatformMBeanServer(), journal.database(), ConsoleVersion.text());
    }

    @Produces
    Fleet fleet() {
        return fleet;
    }

    @Produces
    MBeanServer mbeans() {
        return fleet.mbeans();
    }

    @Produces
    Ports ports() {
        return new Ports(fleet.mbeans());
    }

    /** Beans are destroyed in any order, and leaving needs the journal. */
    void undeploying(@Observes @BeforeDestroyed(ApplicationScoped.class) ServletContext console) {
        stop();
    }

    @PreDestroy
    void stop() {
        fleet.close();
    }
}
