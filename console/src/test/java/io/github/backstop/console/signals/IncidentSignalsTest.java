// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static io.github.backstop.console.signals.WatchedPort.sample;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.Ports;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IncidentSignalsTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Ports ports = new Ports(server);

    private List<String> series(String name) {
        return Scrapes.at(ports, Instant.EPOCH.plusSeconds(90)).lines().filter(line -> line.startsWith(name + "{"))
                .map(line -> line.substring(name.length()).replace("\"", "")).toList();
    }

    @Test
    void aSharedQueueHasOneSeriesWhateverItIsCalledAndANamesakeElsewhereHasItsOwn() throws Exception {
        WatchedPort.register(server, "b", new WatchedPort.Sample("DEAD_LETTER", "ALIAS", "D", "QM1", "QM1_a", 500, ""));
        WatchedPort.register(server, "a", sample("DEAD_LETTER", "D", 500));
        WatchedPort.register(server, "c", new WatchedPort.Sample("DEAD_LETTER", "D", "D", "QM1", "QM1_b", 7, ""));

        assertThat(series("backstop_distinct_queue_depth_messages")).containsExactly(
                "{port=a,place=dead_letter,queue=D,queue_manager=QM1} 500",
                "{port=c,place=dead_letter,queue=D,queue_manager=QM1} 7");
        assertThat(series("backstop_port_queue")).hasSize(3);
    }

    @Test
    void eachPortHasItsOwnSeriesOfASharedQueueWithAnAgeIfAnyOfThemMayBrowse() throws Exception {
        WatchedPort.register(server, "a", new WatchedPort.Sample("DEAD_LETTER", "D", "D", "QM1", "QM1_a", 4, ""));
        WatchedPort.register(server, "b", sample("DEAD_LETTER", "D", 4));

        assertThat(series("backstop_queue_depth_messages")).containsExactly(
                "{port=a,place=dead_letter,queue=D,queue_manager=QM1} 4",
                "{port=b,place=dead_letter,queue=D,queue_manager=QM1} 4");
        assertThat(series("backstop_queue_oldest_message_age_seconds")).hasSize(2).allMatch(age -> age.endsWith(" 90"));
        assertThat(series("backstop_distinct_queue_oldest_message_age_seconds"))
                .containsExactly("{port=a,place=dead_letter,queue=D,queue_manager=QM1} 90");
    }

    @Test
    void waitingMessagesAreNotCountedAmongTheFailedOnes() throws Exception {
        WatchedPort.register(server, "a", sample("INPUT", "Q", 800));

        assertThat(series("backstop_input_queue_depth_messages"))
                .containsExactly("{port=a,place=input,queue=Q,queue_manager=QM1} 800");
        assertThat(series("backstop_input_queue_oldest_message_age_seconds")).singleElement().asString()
                .endsWith("} 90");
        assertThat(series("backstop_queue_depth_messages")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONSUMER_FAILED", "RECOVERY_EXHAUSTED", "CONFIGURATION"})
    void aStopThatLeavesHealthUpIsStillNamedToViewers(String cause) throws Exception {
        new FakePort("orders", "STOPPED").with("StoppedBy", cause).with("Reason", "reason 2035").in(server);
        new FakePort("returns", "RECOVERING").with("Reason", "reason 2009").in(server);
        Http http = Http.get("/health", null).header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString("viewer:right".getBytes(StandardCharsets.UTF_8)));
        HealthServlet health = new HealthServlet(ports);
        health.init();

        health.doGet(http.request(), http.response());

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body.toString()).contains(cause + ": reason 2035", "RECOVERING: reason 2009");
    }

    @Test
    void bothFormatsHaveTheSameSamples() throws Exception {
        new FakePort("orders", "STARTED").in(server);
        String open = Scrapes.accepting("application/openmetrics-text;version=1.0.0,text/plain;q=0.5,*/*;q=0.1", ports,
                Scrapes.HEALTHY_JOURNAL);
        String plain = Scrapes.accepting("text/plain", ports, Scrapes.HEALTHY_JOURNAL);

        assertThat(open).endsWith("# EOF\n");
        assertThat(plain).doesNotContain("# EOF", "stateset");
        assertThat(plain.replaceAll("#.*\n", "")).isEqualTo(open.replaceAll("#.*\n", ""));
    }
}
