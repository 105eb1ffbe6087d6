// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.server.Ports;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;

class PropertiesTest {

    static class WithATopic extends Simple {
        @Bean
        DefaultJmsListenerContainerFactory topics(ConnectionFactory connections) {
            return Site.containers(connections, factory -> factory.setPubSubDomain(true));
        }

        @JmsListener(destination = "shop/news", containerFactory = "topics")
        public void news(String text) {
            seen.add(text);
        }
    }

    static class WithChineseIds extends Simple {
        @JmsListener(id = "订单", destination = "SALES")
        public void sell(String text) {
            seen.add("sold " + text);
        }

        @JmsListener(id = "退货", destination = "RETURNS")
        public void refund(String text) {
            seen.add("refunded " + text);
        }
    }

    @Test
    void listenersWhoseIdsGiveOneNameGetPortsOfTheirOwn() {
        try (Site site = Site.with("ORDERS", "SALES", "RETURNS")) {
            site.start(Map.of("id", "Aufträge"), WithChineseIds.class);

            assertThat(List.of("Auftr-ge", "--sell", "--refund"))
                    .map(name -> Ports.awaitState(name, "STARTED").getDestination())
                    .containsExactly("ORDERS", "SALES", "RETURNS");
        }
    }

    @Test
    void aValueForAllIsLeftOutWhereItCannotApplyAndAPortsOwnWins() {
        try (Site site = Site.with("ORDERS")) {
            site.client().close(); // loads IBM's client, as a start waits only five seconds for a subscription
            site.start(Map.of("backstop.outage-detection", "true", "backstop.outage-pause", "2",
                    "backstop.maximum-retries", "7", "backstop.ports.orders.maximumRetries", "9",
                    "backstop.maximum-retrys", "1", "backstop.ports.order.retry-for", "60"), WithATopic.class);

            assertThat(Ports.port("shop-news").getState()).as("subscribed before the start ends").isEqualTo("STARTED");
            assertThat(Ports.port("shop-news").getSettings()).containsEntry("outageDetection", "false")
                    .containsEntry("maximumRetries", "7");
            assertThat(Ports.awaitState("orders", "STARTED").getSettings()).containsEntry("outagePause", "2")
                    .containsEntry("maximumRetries", "9");
            assertThat(site.logged("BSTP4301W")).singleElement().asString().contains("shop-news", "outagePause");
            assertThat(site.logged("BSTP4312W")).satisfiesExactly(
                    line -> assertThat(line).contains("backstop.maximum-retrys", "maximum-retries"),
                    line -> assertThat(line).contains("backstop.ports.order.retry-for", "orders"));
        }
    }

    static class WithAndWithoutAConcurrency extends WithATopic {
        @JmsListener(destination = "OTHERS")
        public void other(String text) {
            seen.add(text);
        }
    }

    @Test
    void sessionsForAllApplyOnlyToAListenerWithoutAConcurrency() {
        try (Site site = Site.with("ORDERS", "OTHERS")) {
            site.start(Map.of("backstop.maximum-sessions", "4", "concurrency", "1"), WithAndWithoutAConcurrency.class);
            assertThat(Ports.awaitState("orders", "STARTED").getMaximumSessions()).isOne();
            assertThat(Ports.awaitState("OTHERS", "STARTED").getMaximumSessions()).isEqualTo(4);
            assertThat(Ports.port("shop-news").getMaximumSessions()).as("each publication comes once").isOne();
        }
    }

    @Test
    void theProductionProfileAddsTheRest() {
        try (Site site = Site.with("ORDERS")) {
            site.start(Map.of("backstop.profile", "production"), WithATopic.class);
            assertThat(Ports.awaitState("orders", "STARTED").getSettings()).containsEntry("retryFor", "900")
                    .containsEntry("stateRetention", "OPERATOR").containsEntry("recoveryInterval", "5");
        }
    }

    static Stream<Arguments> profiles() {
        List<String> profiles = List.of("", "none", "production");
        return profiles.stream().flatMap(common -> profiles.stream().flatMap(own -> Stream.of("", "false", "true")
                .map(conservative -> Arguments.of(common, own, conservative))));
    }

    @Tag("spring")
    @ParameterizedTest
    @MethodSource("profiles")
    void aPortsDefaultsFollowItsOwnProfile(String common, String own, String conservative) {
        boolean production = (own.isEmpty() ? common : own).equals("production");
        try (Site site = Site.with("ORDERS")) {
            site.start(Map.of("backstop.profile", common, "backstop.ports.orders.profile", own,
                    "backstop.ports.shop-news.profile", own, "backstop.conservative", conservative), WithATopic.class);

            assertThat(Ports.awaitState("orders", "STARTED").getSettings()).containsAllEntriesOf(Map.of(
                    "maximumRetries", "-1", "recoveryInterval", "5", "recoveryRetries", "2147483647",
                    "outageDetection", String.valueOf(production || conservative.equals("false")),
                    "retryFor", production ? "900" : "0", "stateRetention", production ? "OPERATOR" : "NONE"));
            assertThat(Ports.awaitState("shop-news", "STARTED").getSettings()).containsAllEntriesOf(Map.of(
                    "maximumRetries", production ? "100" : "-1", "recoveryRetries", "2147483647",
                    "outageDetection", "false", "retryFor", "0"));
        }
    }

    @Test
    void aPortThatLeavesTheCommonProfileMovesABadMessageAndGoesOn() throws JMSException {
        try (Site site = Site.with("ORDERS")) {
            site.send("ORDERS", "bad", "1");
            site.start(Map.of("backstop.profile", "production", "backstop.ports.orders.profile", "none"), Simple.class);

            assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).containsExactly("bad");
            assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
        }
    }

    @Test
    void anInvalidValueOrAPortsOwnThatCannotApplyFailsTheStart() {
        try (Site site = Site.with("ORDERS")) {
            assertThatThrownBy(() -> site.start(Map.of("backstop.retry-for", "soon"), Simple.class))
                    .hasStackTraceContaining("backstop.retry-for=soon is invalid");
            assertThatThrownBy(() -> site.start(Map.of("backstop.ports.shop-news.retry-for", "60"), WithATopic.class))
                    .hasStackTraceContaining("retry-for=60 is invalid").hasStackTraceContaining("listener shop-news")
                    .hasStackTraceContaining("Change backstop.ports.shop-news.retry-for");
            assertThat(Ports.all()).isEmpty();
        }
    }

    @Test
    void namesAndValuesHaveBootsSpellings() {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("file", Map.of("backstop.retry-for", "15m",
                "backstop.maximum-retries", "1", "backstop.poison-exceptions[0]", "a.B",
                "backstop.poison-exceptions[1]", "a.C", "backstop.ports[DEV.QUEUE.1].redelivery-delay", "2s",
                "backstop.ports.DEV.QUEUE.1.pool-timeout", "500", "backstop.ports.A_B.description", "x")));
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment",
                Map.of("BACKSTOP_MAXIMUM_RETRIES", "2", "BACKSTOP_PORTS_DEV_QUEUE_1_KEEPORDER", "false",
                        "BACKSTOP_PASSWORD_FILE", "/the/command/reads/this")));
        StarterProperties properties = new StarterProperties(environment);

        assertThat(properties.forAllPorts()).containsEntry("retryFor", "900").containsEntry("maximumRetries", "2")
                .containsEntry("poisonExceptions", "a.B,a.C").doesNotContainKey("passwordFile");
        assertThat(properties.forPort("DEV.QUEUE.1"))
                .isEqualTo(Map.of("redeliveryDelay", "2000", "poolTimeout", "500", "keepOrder", "false"));
        assertThat(properties.forPort("A_B")).isEqualTo(Map.of("description", "x"));
    }

    @ParameterizedTest
    @CsvSource({"5m, '', 300", "2h, '', 3600", "5s, '',", "5m, 10, 10"})
    void aPortWaitsForItsDeliveriesAsLongAsSpringsShutdown(String shutdown, String given, String drainTimeout) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("file",
                Map.of("spring.lifecycle.timeout-per-shutdown-phase", shutdown, "backstop.drain-timeout", given)));

        assertThat(new StarterProperties(environment).forAllPorts().get("drainTimeout")).isEqualTo(drainTimeout);
    }

    @Test
    void theMetadataHasTheStartersOwnDefaults() throws IOException {
        JSONArray listed = new JSONObject(Files.readString(
                Path.of("target/classes/META-INF/spring-configuration-metadata.json"))).getJSONArray("properties");
        assertThat(listed).map(JSONObject.class::cast).map(one -> one.get("name") + "=" + one.optString("defaultValue"))
                .contains("backstop.maximum-retries=-1", "backstop.outage-detection=false", "backstop.retry-for=0",
                        "backstop.conservative=true");
    }
}
