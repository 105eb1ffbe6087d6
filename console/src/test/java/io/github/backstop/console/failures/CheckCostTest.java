// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.github.backstop.console.check.Check;
import io.github.backstop.console.check.CheckReport;
import io.github.backstop.console.testing.CountedMBeans;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.testing.Waits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts what a check of another server's real ports reads and relays. Needs PostgreSQL's programs. */
@Tag("external")
class CheckCostTest extends Incident {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();
    private static final List<String> PORTS = List.of("LP.ORDERS", "LP.REFUNDS", "LP.RETURNS");

    private final CountedMBeans mbeans = new CountedMBeans(MBEANS);
    private TestServer withPorts;
    private TestServer other;

    @BeforeEach
    void startBoth() throws Exception {
        for (String port : PORTS) {
            activate(port.substring("LP.".length()), spec -> {
                spec.setInitialState("STOPPED");
                spec.setMaximumSessions("20");
            });
        }
        queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1) MAXINST(30)");
        withPorts = new TestServer(mbeans.server,
                POSTGRES.journal("one", MBeanServerFactory.newMBeanServer(), directory), directory);
        other = TestServer.start("two", POSTGRES, directory);
        await().until(() -> other.fleet.portsElsewhere().equals(PORTS) && withPorts.fleet.view().answering() == 2);
        await().until(() -> new Ports(MBEANS).withQueues().stream().allMatch(port -> port.backout().isPresent()));
    }

    @AfterEach
    void stopBoth() {
        other.close();
        withPorts.close();
    }

    @Test
    void eachRunReadsEachPortAndTheSetUpOnceAndRelaysTwoCalls() {
        POSTGRES.sql("create table relayed (id varchar); "
                + "create rule noted as on insert to backstop_call do also insert into relayed values (new.id)");
        mbeans.clear();

        CheckReport local = Check.run(withPorts.fleet, true, Set.of());
        CheckReport relayed = Check.run(other.fleet, true, Set.of());

        List<String> calls = other.journal.database()
                .transaction(connection -> Sql.query(connection, "select id from relayed", row -> row.getString(1)));
        assertAll(() -> assertThat(calls).hasSize(2),
                () -> assertThat(mbeans.readForRequests()).containsExactlyInAnyOrderElementsOf(PORTS),
                () -> assertThat(Stream.of("check", "checkServer", "nodeId").map(mbeans::ports).flatMap(List::stream))
                        .as("readings of the set-up").hasSize(2),
                () -> assertThat(relayed.findings()).isEqualTo(local.findings()),
                () -> assertThat(relayed.text()).contains("CHANNEL_TOO_SMALL").doesNotContain("NO_ANSWER"));
    }

    /** Takes the check's whole time limit. */
    @Test
    @Tag("console")
    void aPortThatHangsHidesNothingElse() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        mbeans.beforeEach(call -> {
            if (call.port().equals(PORTS.get(0)) && call.what().matches("check|checkPort")) {
                Waits.join(released);
            }
        });
        try {
            assertThat(Check.run(other.fleet, true, Set.of()).text()).containsOnlyOnce("NO_ANSWER")
                    .contains("NO_ANSWER, port LP.ORDERS", "no answer within 40 s", "CHANNEL_TOO_SMALL",
                            "RECONNECTION_ENDS", "SHARED_BACKOUT_QUEUE", "this kind of server");
        } finally {
            released.complete(true);
        }
    }
}
