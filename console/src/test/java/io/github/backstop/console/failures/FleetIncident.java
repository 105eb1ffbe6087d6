// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import java.nio.file.Path;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An incident on the server "one", whose journal is in a PostgreSQL database. Needs PostgreSQL's programs. */
@Tag("console")
abstract class FleetIncident extends Incident {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    @Override
    Journal openJournal(Path journalDirectory) {
        return POSTGRES.journal("one", MBEANS, journalDirectory);
    }

    /** Starts the console of another server, which sees the given ports. */
    TestServer server(String name, MBeanServer ports) {
        return new TestServer(ports, POSTGRES.journal(name, MBeanServerFactory.newMBeanServer(), directory), directory);
    }

    /** Returns once the other servers can know this one's ports. */
    Fleet join() {
        Fleet fleet = new Fleet(MBEANS, journal.database());
        await().until(() -> fleet.view().problem().isEmpty());
        return fleet;
    }
}
