// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.Ports;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

class MetricsServletTest {

    private static final Instant FAILED = Instant.parse("2026-01-02T03:04:05Z");

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Ports ports = new Ports(server);

    private String text(Instant now) {
        return Scrapes.at(ports, now);
    }

    @Test
    void isOpenMetricsText() throws Exception {
        Http http = Http.get("/metrics", null);

        new MetricsServlet(ports, () -> Scrapes.HEALTHY_JOURNAL).doGet(http.request(), http.response());

        assertThat(http.answered).containsEntry("Content-Type",
                "application/openmetrics-text; version=1.0.0; charset=utf-8");
        assertThat(http.body.toString()).startsWith("# TYPE backstop_port_deliveries counter\n").endsWith("\n# EOF\n");
    }

    @Test
    void countsDeliveriesMovesAndStops() throws Exception {
        new FakePort("orders", "STARTED").with("Delivered", 42L).with("Committed", 40L).with("RolledBack", 2L)
                .with("Dispositions", Map.of("DEAD_LETTERED", 7L)).with("Stops", Map.of("POISON", 3L)).in(server);

        assertThat(text(FAILED)).contains("\nbackstop_port_deliveries_total{port=\"orders\"} 42\n",
                "\nbackstop_port_commits_total{port=\"orders\"} 40\n",
                "\nbackstop_port_rollbacks_total{port=\"orders\"} 2\n",
                "\nbackstop_port_moved_messages_total{port=\"orders\",disposition=\"dead_lettered\"} 7\n",
                "\nbackstop_port_stops_total{port=\"orders\",stopped_by=\"poison\"} 3\n");
    }

    @Test
    void aPortsNameMayHaveAnyCharacter() throws Exception {
        new FakePort("Aufträge & 订单 '\\~ 😀", "STARTED").with("Delivered", 42L).in(server);
        Http http = Http.get("/metrics", null);

        new MetricsServlet(ports, () -> Scrapes.HEALTHY_JOURNAL).doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("deliveries_total{port=\"Aufträge & 订单 '\\\\~ 😀\"} 42\n");
    }

    @Test
    void exactlyOneStateOfAPortIsSet() throws Exception {
        new FakePort("orders", "RECOVERING").in(server);

        List<String> set = text(FAILED).lines().filter(line -> line.startsWith("backstop_port_state{")
                && line.endsWith(" 1")).toList();

        assertThat(set).containsExactly("backstop_port_state{port=\"orders\",backstop_port_state=\"recovering\"} 1");
    }

    @Test
    void theAgeOfTheFailingMessageCountsFromItsFirstFailure() throws Exception {
        FakePort.full("orders").in(server);

        assertThat(text(FAILED.plusSeconds(90)))
                .contains("\nbackstop_port_failing_message_age_seconds{port=\"orders\"} 90\n");
    }

    @Test
    void aPortThatNoMessageStoppedHasNoFailingMessage() throws Exception {
        FakePort.full("orders").with("StoppedBy", "OPERATOR").in(server);

        assertThat(text(FAILED.plusSeconds(90)))
                .contains("\nbackstop_port_failing_message_age_seconds{port=\"orders\"} 0\n");
    }

    @Test
    void theDepthAndTheAgeOfABackoutQueueAreTold() throws Exception {
        new FakePort("orders", "STARTED").watching("BACKOUT", "BOQ", 5, -1, FAILED.toString()).in(server);

        assertThat(text(FAILED.plusSeconds(60))).contains(
                "\nbackstop_queue_depth_messages{port=\"orders\",place=\"backout\",queue=\"BOQ\"} 5\n",
                "\nbackstop_queue_oldest_message_age_seconds{port=\"orders\",place=\"backout\",queue=\"BOQ\"} 60\n");
    }

    @Test
    void anAgeThatNobodyKnowsIsNotZero() throws Exception {
        new FakePort("orders", "STARTED").watching("BACKOUT", "BOQ", 5, -1, "").in(server);

        assertThat(text(FAILED)).contains("backstop_queue_depth_messages{")
                .doesNotContain("backstop_queue_oldest_message_age_seconds{");
    }

    @Test
    void allSamplesOfAFamilyAreTogether() throws Exception {
        FakePort.full("orders").in(server);
        FakePort.full("returns").in(server);

        List<String> types = text(FAILED).lines().filter(line -> line.startsWith("# TYPE")).toList();

        assertThat(types).doesNotHaveDuplicates();
        assertThat(text(FAILED)).containsPattern("backstop_port_commits_total\\{port=\"orders\"} 0\n"
                + "backstop_port_commits_total\\{port=\"returns\"} 0\n# TYPE");
    }

    @Test
    void processingTimesAreAHistogramInOrderAndFailuresHaveTheirCause() throws Exception {
        new FakePort("a", "STARTED").with("ProcessingTimes", Map.of("+Inf", 3L, "10.0", 2L, "2.5", 1L))
                .with("ProcessingMicros", 31_000_500L).with("FailuresByCause", Map.of("shop.NoStock", 2L)).in(server);

        assertThat(Scrapes.at(new Ports(server), Instant.EPOCH)).contains("""
                backstop_port_processing_seconds_bucket{port="a",le="2.5"} 1
                backstop_port_processing_seconds_bucket{port="a",le="10.0"} 2
                backstop_port_processing_seconds_bucket{port="a",le="+Inf"} 3
                backstop_port_processing_seconds_count{port="a"} 3
                backstop_port_processing_seconds_sum{port="a"} 31.000500
                """, "backstop_port_failures_total{port=\"a\",exception=\"shop.NoStock\"} 2");
    }
}
