// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.port.Overview;
import io.github.backstop.console.pages.port.PortRow;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.MessageCount;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The overview of the server "two", which has no port, beside that of "owner", which has them all. */
class SameOverviewTest extends FleetIncident {
    private static final Caller PAULA = new Caller("paula", new PortRoles(List.of(), List.of("LP.REFUNDS")));

    private TestServer owner;
    private TestServer two;

    @BeforeEach
    void startBoth() throws Exception {
        stoppedPort("ORDERS");
        startedPort("REFUNDS", 5);
        startedPort("RETURNS", 5);
        sender.put("ORDERS", 2, i -> Sender.text("waits"));
        sender.put("REFUNDS", 3, i -> Sender.text("refund " + i));
        sender.put("RETURNS", Sender.text("price"));
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "", 0, Sender.text("dead")));
        awaitDepth("SHARED", 4);
        owner = server("owner", MBEANS);
        two = TestServer.start("two", POSTGRES, directory);
    }

    @AfterEach
    void stopBoth() {
        POSTGRES.cut("two", false);
        two.close();
        owner.close();
    }

    @Test
    void bothShowTheSameStatesFiguresOrderAndTotalsAndFollowTheQueues() throws Exception {
        await().untilAsserted(() -> {
            Overview overview = two.overview(Http.OPERATOR);
            assertThat(overview.rows()).extracting(PortRow::name, PortRow::tone, row -> row.waiting().value(),
                    row -> row.backedOut().value(), row -> row.deadLettered().value()).containsExactly(
                            tuple("LP.ORDERS", "idle", 2L, 0L, 1L), tuple("LP.REFUNDS", "warn", 0L, 3L, 0L),
                            tuple("LP.RETURNS", "warn", 0L, 1L, 0L));
            assertThat(overview.title()).as("each shared queue counts once").isEqualTo("5 failed");
            assertThat(shown(overview)).isEqualTo(shown(owner.overview(Http.OPERATOR)));
            assertThat(two.overview()).contains("IllegalStateException", "3 of 3").doesNotContain("Not known");
            assertThat(two.overview(PAULA).title()).isEqualTo("3 failed").isEqualTo(owner.overview(PAULA).title());
        });

        await().ignoreExceptions().untilAsserted(() -> queueManager.mqsc("CLEAR QLOCAL(SHARED)"));

        await().untilAsserted(() -> assertThat(two.overview(Http.OPERATOR).rows()).extracting(PortRow::tone)
                .containsExactly("idle", "started", "started"));
    }

    @Test
    void figuresThatNobodyRenewsAreNotShownAndAnOutageOfTheDatabaseFailsNoPage() {
        await().until(() -> two.overview(Http.OPERATOR).title().equals("5 failed"));

        owner.fleet.reportQueuesWith(ports -> Map.of());

        await().untilAsserted(() -> {
            POSTGRES.sql("update backstop_port_queues set read_at = now() - interval '1 minute' "
                    + "where port = 'LP.ORDERS'");
            assertThat(two.overview(Http.OPERATOR).rows()).filteredOn(row -> row.name().equals("LP.ORDERS"))
                    .extracting(PortRow::waiting).containsExactly(MessageCount.UNKNOWN);
        });
        POSTGRES.cut("two", true);
        await().until(() -> !two.overview(Http.OPERATOR).servers().problem().isEmpty());
    }

    private static List<Object> shown(Overview overview) {
        return List.of(overview.summary(), overview.total(false), overview.total(true), overview.rows().stream()
                .map(row -> List.of(row.name(), row.state(), row.tone(), row.share(), row.waiting(), row.backedOut(),
                        row.deadLettered(), row.oldest(), row.queues().cause(), row.queues().causeCount(),
                        row.queues().polledAt().isPresent())).toList());
    }
}
