// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.fleet.Fleet;
import io.github.backstop.console.journal.Journal;
import io.github.backstop.console.journal.SharedPostgres;
import io.github.backstop.console.ports.PortCommand;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.testing.FakePort;
import java.nio.file.Path;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real adapter in a fleet. Needs PostgreSQL's programs. */
@Tag("external")
class FleetDeliveriesTest extends Incident {
    private static final String SHARED_JOURNAL = "backstop.journal.dataSource";
    private static final String WAIT = "backstop.fleet.waitSeconds";
    private static SharedPostgres postgres;

    private final Ports ports = new Ports(MBEANS);

    @BeforeAll
    static void startDatabase(@TempDir Path home) throws Exception {
        postgres = new SharedPostgres(home);
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        postgres.stop();
    }

    @Override
    Journal openJournal(Path journalDirectory) {
        postgres.empty();
        return postgres.journal("one", MBEANS, journalDirectory);
    }

    @BeforeEach
    void shareTheJournal() {
        fixed = true;
        System.setProperty(SHARED_JOURNAL, "jdbc/journal");
        System.setProperty(WAIT, "600");
    }

    @AfterEach
    void forgetProperties() {
        System.clearProperty(SHARED_JOURNAL);
        System.clearProperty(WAIT);
    }

    @Test
    void aServerThatStartsAfterAFleetWideStopTakesNoMessageThoughItsConsoleComesLast() throws Exception {
        MBeanServer elsewhere = MBeanServerFactory.newMBeanServer();
        new FakePort("LP.ORDERS", "STARTED").obeying().in(elsewhere);
        try (Journal other = postgres.journal("two", elsewhere, directory);
                Fleet earlier = new Fleet(elsewhere, other.database())) {
            earlier.everywhere(PortCommand.STOP, List.of("LP.ORDERS"), "olga");
        }
        sender.put("ORDERS", Sender.text("order"));

        activate("ORDERS", spec -> { });
        try (Fleet fleet = new Fleet(MBEANS, journal.database())) {
            eventually().until(() -> ports.view("LP.ORDERS").stoppedBy().equals("OPERATOR"));
            assertThat(ports.view("LP.ORDERS").delivered()).isZero();

            fleet.everywhere(PortCommand.START, List.of("LP.ORDERS"), "olga").get("LP.ORDERS").require();
            eventually().until(() -> processed.contains("order"));
        }
    }

    @Test
    void withTheDatabaseDownAPortStartsDeliversAndStops() throws Exception {
        postgres.stop();
        try (Fleet fleet = new Fleet(MBEANS, journal.database())) {
            startedPort("ORDERS", 5);
            sender.put("ORDERS", Sender.text("order"));

            eventually().until(() -> fleet.view().ports().get(0).figures().committed() == 1);
            assertThat(fleet.on("one", PortCommand.STOP, "LP.ORDERS", "olga").require()).contains("now stopped");
        } finally {
            postgres.start();
            eventually().until(journal::flush);
        }
    }
}
