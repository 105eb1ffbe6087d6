// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.watch.AlertSimulation.Sent;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.RecoveryWaitMXBean;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The life of the alerts about a server's transaction recovery. */
class RecoveryAlertsTest extends SimulatedAlerts {

    private ListedOrphans bootWith(String listings) throws JMException {
        return ListedOrphans.in(fleet.boot("a", 0, 0).jmx, listings);
    }

    @Test
    void branchesAreReportedUntilAListIsEmpty() throws JMException {
        ListedOrphans adapter = bootWith("UNREADABLE QM1\nOF_A_LATER_RELEASE QM2");
        ListedOrphans.in(fleet.servers.get("a").jmx, "UNREADABLE QM1");
        assertThat(texts(40)).singleElement().asString().contains("may have left", "before any restart");
        adapter.listings = "FOUND QM1";
        assertThat(texts(40)).singleElement().asString().contains("Settle them before any restart");

        adapter.listings = "EMPTY QM1";

        assertThat(texts(40)).singleElement().asString().contains("lists no branch")
                .doesNotContain("repeated", "No action");
        assertThat(fleet.sent).extracting(one -> one.event() + " " + one.subject())
                .containsOnly("orphaned_branches queue manager QM1 on a");
    }

    @Test
    void afterARestartOnlyAListEndsItAndWorkMayHaveBeenRepeated() throws JMException {
        bootWith("FOUND QM1");
        assertThat(texts(40)).hasSize(1);
        ListedOrphans restarted = bootWith("");
        assertThat(texts(60)).isEmpty();
        assertThat(restarted.included).isEqualTo("QM1");
        restarted.listings = "GIVEN_UP QM1";
        assertThat(texts(60)).isEmpty();

        restarted.listings = "EMPTY QM1";

        assertThat(texts(40)).singleElement().asString().contains("work may have been repeated");
    }

    @Test
    void aQueueManagerThatWasNeverListedCanBeGivenUp() throws JMException {
        ListedOrphans adapter = bootWith("UNREADABLE QM1");
        assertThat(texts(40)).hasSize(1);

        adapter.listings = "GIVEN_UP QM1";

        assertThat(texts(40)).singleElement().asString().contains("no longer watched", "branches may remain");
    }

    @Test
    void aWaitOutlastsARestartUntilRecoveryHasEnded() throws JMException {
        RecoveryWaitMXBean wait = () -> new AwaitedResource("database shop", "refused", "a.B", "make it reachable");
        fleet.recovering = true;
        ObjectName name = new ObjectName("io.github.backstop.recovery:type=Wait,id=a");
        MBeanServer jmx = fleet.boot("a", 0, 0).jmx;
        jmx.registerMBean(wait, name);
        assertThat(texts(40)).hasSize(1);
        jmx.unregisterMBean(name);
        assertThat(texts(40)).as("while the server stops").isEmpty();
        fleet.boot("a", 0, 0);
        assertThat(texts(90)).isEmpty();

        fleet.recovering = false;

        assertThat(texts(40)).singleElement().asString().startsWith("Recovery no longer waits for database shop on a.");
    }

    @Test
    void theAlertsOfAForgottenServerAreNoLongerWatched() throws JMException {
        bootWith("FOUND QM1");
        fleet.boot("b", 0, 0);
        fleet.pass(40);
        fleet.servers.get("a").end(true);
        fleet.pass(120);
        assertThat(fleet.open()).extracting(Sent::event).containsExactly("orphaned_branches", "server_gone");

        fleet.servers.remove("a");

        assertThat(texts(40)).hasSize(2).allMatch(text -> text.contains("no longer watched"))
                .anyMatch(text -> text.contains("may stay locked"));
    }

    @ParameterizedTest
    @CsvSource({"node id old, goes on, 'was given up, so prepared branches may remain', leave its branches alone.",
        "node id old, restarts, If somebody ended the wait, leave its branches alone.",
        "node id old, is replaced, Unless a server has since recovered, leave its branches alone.",
        "database shop, goes on, If somebody ended the wait, next start.",
        "queue manager QM1, restarts, If somebody ended the wait, next start.",
        "a restart of the server, restarts, no longer waits, of the server on a. This"})
    void theEndOfAWaitIsNoAllClear(String awaited, String server, String seen, String next) throws JMException {
        RecoveryWaitMXBean wait = () -> new AwaitedResource(awaited, "refused", "a.B", "repair it");
        MBeanServer jmx = fleet.boot("a", 0, 0).jmx;
        ObjectName name = new ObjectName("io.github.backstop.recovery:type=Wait,id=a");
        jmx.registerMBean(wait, name);
        assertThat(texts(40)).hasSize(1);

        switch (server) {
            case "goes on" -> jmx.unregisterMBean(name);
            case "restarts" -> fleet.boot("a", 0, 0);
            default -> {
                fleet.servers.remove("a").end(true);
                fleet.boot("b", 0, 0);
            }
        }

        assertThat(texts(90)).singleElement().asString().contains(seen, next).doesNotContain("No action");
    }
}
