// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.WaitingRecovery;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.ra.xa.PendingBranch;
import io.github.backstop.ra.xa.TransactionsMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingTransactionsTest {
    /** Implements the adapter's own interface, because the console reads its attributes by name. */
    record Transactions(PendingBranch pending) implements TransactionsMXBean {
        @Override
        public List<PendingBranch> getPendingBranches() {
            return List.of(pending);
        }

        @Override
        public long getCompletedBranchCount() {
            return 2;
        }

        @Override
        public String getDirectory() {
            return "transactions";
        }
    }

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @BeforeEach
    void twoAdaptersListTheSameBranch() throws JMException {
        for (String id : List.of("a", "b")) {
            server.registerMBean(new Transactions(
                    new PendingBranch("1:0a:01", "COMMIT", "queue manager QM1", "port orders", 90, "reason 2538")),
                    new ObjectName("io.github.backstop:type=Transactions,id=" + id));
        }
        new DatabaseBranches.Aged(120).registerIn(server);
        WaitingRecovery.in(server);
    }

    private String health(Http http) throws Exception {
        HealthServlet health = new HealthServlet(new Ports(server));
        health.init();
        health.doGet(http.request(), http.response());
        assertThat(http.status).isEqualTo(200);
        return http.body.toString();
    }

    private static Http as(String user) {
        return Http.get("/health", null).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":right").getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void healthNamesTheBranchToViewersAndItsFailureToOperatorsAndStaysUp() throws Exception {
        assertThat(health(as("viewer"))).contains("\"1:0b:02\":\"COMMIT pending for 120 s; database shop\"",
                "waiting for database shop", "Delete marker").doesNotContain("connection refused", "no grant");
        assertThat(health(as("operator"))).contains("backstop-transactions",
                "\"1:0a:01\":\"COMMIT pending for 90 s; port orders; queue manager QM1; reason 2538\"",
                "\"1:0b:02\":\"COMMIT pending for 120 s; database shop; connection refused\"", "1:0c:02",
                "\"backstop-recovery\",\"status\":\"UP\"", "waiting for database shop", "Delete marker", "no grant");
        assertThat(health(Http.get("/health", null))).doesNotContain("1:0a:01", "orders", "shop");
    }

    @Test
    void partialCommitsStartAtZeroAndIncludeThoseFromBeforeTheConsole() throws Exception {
        new PartialCommits(server).add("BSTP5002E", Instant.ofEpochSecond(60));
        Http http = Http.get("/metrics", null);

        new MetricsServlet(new Ports(server), () -> Scrapes.HEALTHY_JOURNAL).doGet(http.request(), http.response());

        assertThat(http.body.toString().lines()).filteredOn(line -> line.contains("log_id")).containsExactly(
                "backstop_partial_commits_total{log_id=\"BSTP0435E\"} 0",
                "backstop_partial_commits_total{log_id=\"BSTP5001E\"} 0",
                "backstop_partial_commits_total{log_id=\"BSTP5002E\"} 1",
                "backstop_partial_commits_total{log_id=\"BSTP5052E\"} 0",
                "backstop_last_partial_commit_timestamp_seconds{log_id=\"BSTP5002E\"} 60");
    }

    @Test
    void metricsCountEachBranchOnce() throws Exception {
        Http http = Http.get("/metrics", null);
        new MetricsServlet(new Ports(server), () -> Scrapes.HEALTHY_JOURNAL).doGet(http.request(), http.response());
        assertThat(http.body.toString().lines()).contains("backstop_xa_pending_branches{outcome=\"commit\"} 1",
                "backstop_xa_pending_branches{outcome=\"rollback\"} 0",
                "backstop_xa_oldest_pending_branch_age_seconds{} 90", "backstop_xa_completed_branches_total{} 4",
                "backstop_database_pending_branches{outcome=\"commit\"} 1",
                "backstop_database_pending_branches{outcome=\"rollback\"} 1",
                "backstop_database_oldest_pending_branch_age_seconds{} 120",
                "backstop_database_completed_branches_total{} 7", "backstop_database_watched_branches{} 3",
                "backstop_recovery_waiting{resource=\"database shop\"} 1");
    }
}
