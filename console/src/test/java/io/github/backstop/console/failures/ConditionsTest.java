// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.console.signals.Scrapes;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.port.status.Condition;
import io.github.backstop.spring.internal.Actuator;
import jakarta.resource.ResourceException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Puts a port into each condition for two minutes. */
@Tag("console")
class ConditionsTest extends WatchedOrders {
    private static final Map<Condition, String> WAITS = Map.of(Condition.STANDBY, "EXCLUSIVE_QUEUE",
            Condition.RETRYING, "FAILED_MESSAGE", Condition.PAUSED, "OUTAGE", Condition.RECOVERING, "CONNECTION",
            Condition.STALLED, "BEAN", Condition.STOPPED, "START", Condition.STOPPING, "DELIVERIES",
            Condition.STARTING, "CONNECTION");
    private static final Map<String, String> CAUSES = Map.of("poison", "no exchange rate", "poison in order",
            "no exchange rate", "a poison stop", "no exchange rate", "an outage", "Connection refused", "no queue",
            "2085", "an unsaved start", "Is a directory");

    /** @param event of the one notification; empty if there is none */
    record Case(String name, Condition condition, String event, ThrowingConsumer<WatchedOrders> cause) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(new Case("a good message", Condition.STARTED, "", site -> site.deploy(FLOW, "good")),
                new Case("idle non-ASF sessions", Condition.STARTED, "",
                        site -> site.deploy("nonASFTimeout=3600000 maximumSessions=3")),
                new Case("a hang beside them", Condition.NOT_FLOWING, "stalled",
                        site -> site.deploy("nonASFTimeout=3600000 maximumSessions=3", "hang")),
                new Case("an exclusive queue", Condition.STANDBY, "", site -> {
                    site.queueManager.mqsc("ALTER QLOCAL(ORDERS) DEFSOPT(EXCL)");
                    site.sender.connection().accessQueue("ORDERS", CMQC.MQOO_INPUT_EXCLUSIVE);
                    site.deploy("");
                }),
                new Case("a filling queue", Condition.STARTED, "filling", site -> {
                    site.queueManager.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(5)");
                    site.deploy("messageSelector=region=1", "other", "other", "other", "other");
                }),
                new Case("poison", Condition.FAILING, "failing", site -> site.deploy(FLOW, "bad", "good")),
                new Case("poison in order", Condition.RETRYING, "paused",
                        site -> site.deploy("profile=production keepOrder=true", "bad", "good")),
                new Case("an outage", Condition.PAUSED, "paused",
                        site -> site.deploy(FLOW, "outage", "outage", "outage", "outage", "outage")),
                new Case("no queue", Condition.RECOVERING, "paused",
                        site -> site.deploy("recoveryRetries=99 queueName=NONE")),
                new Case("a hang", Condition.NOT_FLOWING, "stalled", site -> site.deploy(FLOW, "hang")),
                new Case("a long hang", Condition.STALLED, "stalled",
                        site -> site.deploy("hungDeliveryThreshold=10", "hang")),
                new Case("an unsaved start", Condition.PROBLEM, "", site -> {
                    site.deploy(FLOW + " initialState=STOPPED");
                    site.awaitCondition(Condition.STOPPED);
                    Files.createDirectories(site.directory.resolve("state/" + PORT + ".properties/in-the-way"));
                    site.port.start();
                }),
                new Case("a poison stop", Condition.STOPPED, "stopped", site -> site.deploy("", "bad")),
                new Case("the initial state", Condition.STOPPED, "", site -> site.deploy("initialState=STOPPED")),
                new Case("a damaged state file", Condition.STOPPED, "stopped", site -> {
                    Files.writeString(site.directory.resolve("state/" + PORT + ".properties"), "");
                    site.deploy(FLOW, "good");
                }),
                new Case("a trial without a message", Condition.HALF_OPEN, "", site -> {
                    site.deploy("halfOpenAfter=600", "bad");
                    site.awaitCondition(Condition.STOPPED);
                    site.port.handleMessage("delete", "", site.port.getLastFailedMessageId(), "olga");
                    site.time.skip(Duration.ofSeconds(600));
                    site.awaitCondition(Condition.HALF_OPEN);
                }),
                new Case("a stop behind a hang", Condition.STOPPING, "stalled", site -> {
                    site.deploy("drainTimeout=3600", "hang");
                    site.awaitHang();
                    new Thread(site.port::stop).start();
                    site.awaitCondition(Condition.STOPPING);
                }),
                new Case("a start without an answer", Condition.STARTING, "", site -> {
                    site.deploy("initialState=STOPPED");
                    site.awaitCondition(Condition.STOPPED);
                    site.silenceNetwork();
                    new Thread(site.port::start).start();
                }),
                new Case("an undeployment", Condition.MISSING, "missing", site -> {
                    site.deploy("");
                    site.passUntil(site.console.fleet.known()::areCurrent);
                    site.undeploy();
                }),
                new Case("an invalid setting", Condition.REFUSED, "missing", site -> assertThatThrownBy(() ->
                        site.deploy("maximumSessions=0")).isInstanceOf(ResourceException.class)));
    }

    @Test
    void everyConditionHasACase() {
        assertThat(cases().map(Case::condition)).contains(Condition.values());
    }

    @Test
    void theWebhookDoesNotBlameTheQueueManagerForAnUndefinedQueue() throws Exception {
        deploy("recoveryRetries=99 queueName=NONE");
        passUntil(() -> !chat.accepted.isEmpty());

        assertThat(chat.accepted.get(0).getString("text")).contains("cannot read its queue")
                .doesNotContain("queue manager");
    }

    @Test
    void aStoppedPortAlsoSaysThatRecoveryWaits() throws Exception {
        deploy("initialState=STOPPED");
        awaitCondition(Condition.STOPPED);
        try (RecoveryWait recovery = RecoveryWait.forDatabase("shop")) {
            recovery.failed(Sentence.of("refused"), List.of());
            assertThat(command("show", PORT)).contains("waitsFor: START,RECOVERY");
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void everyViewHasTheSameNameAndTheWebhookIsToldAtMostOnce(Case given) throws Throwable {
        Condition condition = given.condition();
        String label = condition.label();
        given.cause().accept(this);
        passUntil(() -> console.send("GET /fleet/ports?missing=true").contains("\"condition\":\"" + label + "\""));
        pass(120);

        assertThat(chat.accepted).extracting(body -> body.getString("event") + " " + body.getString("condition"))
                .isEqualTo(given.event().isEmpty() ? List.of() : List.of(given.event() + " " + label));
        assertThat(console.overview()).contains("data-state=\"" + label + "\"")
                .containsPattern("1 port, [a-z ]*" + condition.inSentence());
        assertThat(console.page(PORT)).contains(PORT + ": " + label);
        assertThat(command("fleet", "--missing")).contains("  " + label + "  ");
        assertThat(Scrapes.health(console.fleet)).contains("{\"" + PORT + "\":\"" + label + "\"}");
        assertThat(metrics().lines().filter(line -> line.startsWith("backstop_port_condition"))).containsExactly(
                "backstop_port_condition{condition=\"%s\",port=\"%s\"} 1"
                        .formatted(condition.name().toLowerCase(Locale.ROOT), PORT));
        if (condition != Condition.MISSING && condition != Condition.REFUSED) {
            assertThat(command("ports")).containsPattern("(?m)  " + label + "$");
            assertThat(command("show", PORT)).contains("condition: " + label);
            assertThePortsOwnViews(given);
            String check = console.send("GET /check");
            assertThat(check.contains("its condition is " + label)).as(check).isEqualTo(!condition.isHealthy());
        } else {
            assertThat(console.send("GET /check")).containsAnyOf("no server runs this port", "Refused on");
        }
    }

    /** JMX and Actuator cannot know that messages do not flow. */
    private void assertThePortsOwnViews(Case given) {
        Condition own = given.condition() == Condition.NOT_FLOWING ? Condition.STARTED : given.condition();
        String waits = WAITS.getOrDefault(own, "");
        assertThat(port.getCondition()).isEqualTo(own.name());
        assertThat(port.getStatus()).containsAllEntriesOf(Map.of("condition", own.name(), "state", port.getState(),
                "stoppedBy", port.getStoppedBy(), "waitsFor", waits));
        assertThat(port.getStatus().get("cause")).containsPattern(CAUSES.getOrDefault(given.name(), "^$"));
        assertThat(console.send("GET /ports")).contains("\"waitsFor\":\"" + waits + "\"");
        assertThat(Actuator.health(port)).startsWith(own.label());
        assertThat(Actuator.endpoint(port)).extracting("condition", "waitsFor").containsExactly(own.label(), waits);
    }
}
