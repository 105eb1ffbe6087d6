// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;

/** A whole Boot application, with Boot's container factory and the connection factory of IBM's starter. */
class BootTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    private static Site site;
    private static ConfigurableApplicationContext application;

    @EnableAutoConfiguration
    @Import(Listeners.class)
    static class Application { }

    record Listeners(JmsTemplate jms) {
        @JmsListener(destination = "ORDERS")
        @JmsListener(destination = "STRICT")
        public void confirm(String text) {
            jms.convertAndSend("ORDERS.OUT", text);
            Integer.parseInt(text);
        }
    }

    @BeforeAll
    static void start() {
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        site = Site.with("ORDERS", "STRICT");
        application = SpringApplication.run(Application.class, "--ibm.mq.queue-manager=QM1",
                "--ibm.mq.conn-name=127.0.0.1(" + site.queueManager.port() + ")", "--ibm.mq.user=",
                "--ibm.mq.channel=SYSTEM.DEF.SVRCONN",
                "--spring.jmx.enabled=true", "--management.endpoints.jmx.exposure.include=*",
                "--management.endpoint.health.show-details=always", "--backstop.ports.strict.maximum-retries=2",
                "--management.endpoint.listenerports.access=unrestricted", "--backstop.queue-watch-interval=1",
                "--management.endpoint.health.group.web.exclude=listenerPorts",
                "--management.endpoint.health.group.web.status.order=DOWN,OUT_OF_SERVICE,DEGRADED,UP,UNKNOWN",
                "--backstop.state-directory=" + Site.stateDirectory());
        assertThat(site.logged("BSTP4310W")).isEmpty();
        List.of("ORDERS", "STRICT").forEach(port -> Ports.awaitState(port, "STARTED"));
    }

    @AfterAll
    static void stop() {
        application.close();
        site.close();
    }

    private static Object call(String endpoint, String operation, String... arguments) throws JMException {
        return ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("org.springframework.boot:type=Endpoint,name=" + endpoint), operation, arguments,
                Arrays.stream(arguments).map(any -> String.class.getName()).toArray(String[]::new));
    }

    private static Map<?, ?> health() throws JMException {
        return (Map<?, ?>) call("Health", "health");
    }

    private static String ofPorts() throws JMException {
        return component("listenerPorts").toString();
    }

    private static Map<?, ?> component(String name) throws JMException {
        return (Map<?, ?>) ((Map<?, ?>) health().get("components")).get(name);
    }

    @Test
    void aTemplateDoesNotJoinAndTheMetricsHaveTheShippedNames() throws JMSException, IOException {
        site.send("ORDERS", "poison", "1");
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).as("as on Spring's container")
                .filteredOn("poison"::equals).hasSize(3);

        PrometheusMeterRegistry meters = application.getBean(PrometheusMeterRegistry.class);
        List<String> expected = List.of("backstop_port_commits_total{port=\"ORDERS\"} 1",
                "backstop_port_failures_total{exception=\"java.lang.NumberFormatException\",port=\"ORDERS\"} 3",
                "backstop_port_state{backstop_port_state=\"started\",port=\"ORDERS\"} 1",
                "backstop_port_processing_seconds_bucket{port=\"ORDERS\",le=\"300.0\"} 4",
                "backstop_distinct_queue_depth_messages{place=\"backout\",port=\"ORDERS\",queue=\"ORDERS.BOQ\","
                        + "queue_manager=\"QM1\"} 1");
        await().until(() -> meters.scrape().contains(expected.get(4)) && meters.scrape().contains(expected.get(0)));
        assertThat(meters.scrape()).contains(expected)
                .contains("backstop_port_condition{condition=\"started\",port=\"ORDERS\"} 1");
        List<String> series = Files.readAllLines(RELEASED.resolve("series.txt"));
        await().untilAsserted(() -> assertThat(meters.scrape()).contains(series));
        String manual = Files.readString(Path.of("../../docs/reference/metrics.md"));
        assertThat(Pattern.compile("(?m)^backstop_\\w+").matcher(meters.scrape()).results()
                .map(name -> "`" + name.group().replaceFirst("_(bucket|count|sum|max)$", "") + "`"))
                .allMatch(manual::contains);
    }

    @Test
    void aStoppedPortIsNeverUpAndPoisonDoesNotTakeTheApplicationDown() throws JMException {
        assertThat(ofPorts()).contains("status=UP");
        assertThat(call("Listenerports", "act", "ORDERS", "stop").toString()).contains("state=STOPPED");
        assertThat(ofPorts()).contains("status=DEGRADED");
        assertThat(component("listenerPorts").get("details"))
                .isEqualTo(Map.of("ORDERS", "OPERATOR: " + Ports.port("ORDERS").getReason(), "STRICT", "STARTED"));
        assertThat(component("listenerPortConditions").get("details"))
                .isEqualTo(Map.of("ORDERS", "Stopped", "STRICT", "Started"));
        assertThat(health().get("status")).isEqualTo("UP");
        assertThat(call("Listenerports", "act", "ORDERS", "start").toString()).contains("state=STARTED");

        site.send("STRICT", "bad");
        Ports.awaitState("STRICT", "STOPPED");
        assertThat(ofPorts()).contains("status=DEGRADED");
        assertThat(health().get("status")).isEqualTo("UP");
        assertThat(component("listenerPortConditions").get("status")).isEqualTo("UP");
        assertThat(call("Listenerports", "ports").toString()).contains("stoppedBy=POISON", "condition=Stopped");
        Ports.port("STRICT").handleMessage("move", "", Ports.port("STRICT").getLastFailedMessageId(), "test");
        call("Listenerports", "act", "STRICT", "start");
        assertThat(PortsEndpoint.class.getAnnotation(Endpoint.class).defaultAccess()).isEqualTo(Access.READ_ONLY);
    }

    @Test
    void healthIsAsReleased() throws JMException, IOException {
        call("Listenerports", "act", "ORDERS", "stop");
        try {
            Map<?, ?> group = (Map<?, ?>) ManagementFactory.getPlatformMBeanServer().invoke(
                    new ObjectName("org.springframework.boot:type=Endpoint,name=Health"), "healthForPath",
                    new Object[] {"web"}, new String[] {Object.class.getName()});
            List<String> lines = new ArrayList<>(
                    List.of("application: " + health().get("status"), "group web: " + group.get("status")));
            for (String name : List.of("listenerPorts", "listenerPortConditions")) {
                lines.add(name + ": " + component(name).get("status"));
                ((Map<?, ?>) component(name).get("details"))
                        .forEach((port, detail) -> lines.add(name + " " + port + ": " + detail));
            }

            assertThat(lines).containsAll(Files.readAllLines(RELEASED.resolve("health.txt")));
        } finally {
            call("Listenerports", "act", "ORDERS", "start");
        }
    }
}
