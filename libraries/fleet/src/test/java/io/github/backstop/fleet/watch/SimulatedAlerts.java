// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.SimulatedPort.Fault;
import java.nio.file.Path;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new simulation, on one journal for its class. */
abstract class SimulatedAlerts {
    private static Journal journal;

    final AlertSimulation fleet = new AlertSimulation(journal.database());

    @BeforeAll
    static void openJournal(@TempDir Path directory) {
        journal = Journal.inDirectory(directory, MBeanServerFactory.newMBeanServer());
        await().until(journal::flush);
    }

    List<String> texts(int seconds) throws JMException {
        return fleet.pass(seconds).stream().map(AlertSimulation.Sent::text).toList();
    }

    List<String> during(Fault fault, int seconds) throws JMException {
        fleet.everywhere(fault);
        return texts(seconds);
    }

    @AfterAll
    static void closeJournal() {
        journal.close();
    }
}
