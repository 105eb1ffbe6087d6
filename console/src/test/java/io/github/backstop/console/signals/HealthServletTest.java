// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** In the form of MicroProfile Health 4.0, section "Protocol and wire format". */
class HealthServletTest {

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Ports ports = new Ports(server);

    @AfterEach
    void forgetTheCauses() {
        System.clearProperty(Readiness.PROPERTY);
    }

    private Http ask(String path, String... header) throws Exception {
        HealthServlet health = new HealthServlet(ports);
        health.init();
        Http http = Http.get(path, null);
        if (header.length > 0) {
            http.header(header[0], header[1]);
        }
        health.doGet(http.request(), http.response());
        return http;
    }

    @Test
    void aStalledPortIsDownOnRequestAndItsProblemIsShown() throws Exception {
        System.setProperty(Readiness.PROPERTY, "STALLED");
        new FakePort("orders", "STARTED").with("Stalled", true).with("Problem", "the bean <b> fails").in(server);

        Http http = ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8)));

        assertThat(http.status).isEqualTo(503);
        assertThat(http.body.toString()).contains("STALLED: the bean <b> fails");
        assertThat(Readiness.of("NONE").down(ports.list())).isEmpty();
        assertThat(Scrapes.at(ports, Instant.EPOCH))
                .contains("backstop_port_stalled{port=\"orders\"} 1");
    }

    @Test
    void aLostBrokerIsShownAndIsDownOnlyOnRequest() throws Exception {
        new FakePort("orders", "STARTED").with("Stalled", true).with("StalledBy", "BROKER")
                .with("Problem", "no answer").in(server);

        Http http = ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8)));

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body.toString()).contains("BROKER_LOST: no answer");
        assertThat(Readiness.of("BROKER_LOST").down(ports.list())).hasSize(1);
    }

    @Test
    void aPortThatStillDeliversOrIsConnectingIsUp() throws Exception {
        new FakePort("orders", "STARTED").with("Problem", "one delivery hangs").in(server);
        new FakePort("returns", "STOPPED").with("StoppedBy", "OPERATOR").with("Starting", true).in(server);

        assertThat(ask("/health").status).isEqualTo(200);
        assertThat(ports.view("returns").condition().label()).isEqualTo("Starting");
    }

    @Test
    void byDefaultNoMessageFailsReadiness() throws Exception {
        new FakePort("stalled", "STARTED").with("Stalled", true).in(server);
        for (String cause : List.of("POISON", "SEQUENTIAL_FAILURES", "NO_PLACE_FOR_MESSAGE")) {
            new FakePort(cause, "STOPPED").with("StoppedBy", cause).in(server);
        }
        new FakePort("orders", "STARTED").in(server);
        new FakePort("returns", "STOPPED").with("StoppedBy", "OPERATOR").in(server);

        Http http = ask("/health/ready");

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body).hasToString(
                "{\"status\":\"UP\",\"checks\":[{\"name\":\"backstop-listener-ports\",\"status\":\"UP\"}]}");
    }

    @Test
    void isNotReadyWhileAPortIsStoppedByAListedCauseAndTellsNobodyWhich() throws Exception {
        System.setProperty(Readiness.PROPERTY, "POISON");
        FakePort.full("orders").in(server);

        Http http = ask("/health/ready");

        assertThat(http.status).isEqualTo(503);
        assertThat(http.body).hasToString(
                "{\"status\":\"DOWN\",\"checks\":[{\"name\":\"backstop-listener-ports\",\"status\":\"DOWN\"}]}");
    }

    @Test
    void tellsAViewerWhichPortItIsAndWhy() throws Exception {
        FakePort.full("orders").in(server);

        Http http = ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8)));

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body.toString()).contains("\"data\":{\"orders\":\"POISON: after 3 failed deliveries\"}");
    }

    @Test
    void aPortThatHasLostItsAdapterIsDownAndTheCommandThatHelpsIsTold() throws Exception {
        new FakePort("orders", "STOPPED").with("StoppedBy", "ADAPTER_STOPPED").with("Reason", "no adapter")
                .with("Advice", "deploy the application again: asadmin disable shop; asadmin enable shop").in(server);

        Http http = ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8)));

        assertThat(http.status).isEqualTo(503);
        assertThat(http.body.toString()).contains("\"orders\":\"ADAPTER_STOPPED: no adapter; deploy the application "
                + "again: asadmin disable shop; asadmin enable shop\"");
        PortView port = ports.list().get(0);
        assertThat(port.mayStart()).as("there is nothing to start").isFalse();
    }

    @Test
    void aStoppedPortIsNoReasonToStartTheServerAnew() throws Exception {
        FakePort.full("orders").in(server);

        assertThat(ask("/health/live").status).isEqualTo(200);
        assertThat(ask("/health/started").body).hasToString("{\"status\":\"UP\",\"checks\":[]}");
    }

    @Test
    void anAdministratorSaysWhichStopsCount() throws Exception {
        FakePort.full("orders").in(server);

        assertThat(Readiness.of("NONE").down(ports.list())).isEmpty();
        assertThat(Readiness.of("OPERATOR, RECOVERY_EXHAUSTED").down(ports.list())).isEmpty();
        assertThat(Readiness.of("OPERATOR, POISON").down(ports.list())).hasSize(1);
    }

    @Test
    void refusesWhatIsNoStop() {
        assertThatThrownBy(() -> Readiness.of("POISON,VENOM")).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("backstop.health.down=POISON,VENOM", "NONE", "SEQUENTIAL_FAILURES");
    }

    @Test
    void aPauseIsNamedAndCountsOnlyIfTheAdministratorSaysSo() throws Exception {
        FakePort.paused("orders").in(server);

        Http http = ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8)));

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body.toString()).contains("\"orders\":\"PAUSED: paused by an outage; cause: java.sql");
        assertThat(Readiness.of("PAUSED").down(ports.list())).hasSize(1);
    }

    @Test
    void aLimitedViewerGetsNoExceptionText() throws Exception {
        rules.set("limit viewers");
        FakePort.paused("orders").in(server);

        assertThat(ask("/health", "Authorization", "Basic " + Base64.getEncoder().encodeToString(
                "viewer:right".getBytes(StandardCharsets.UTF_8))).body.toString())
                .contains("java.sql.SQLException: (text hidden)").doesNotContain("refused");
    }
}
