// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.Http;
import io.github.backstop.port.management.OpenWaitingMessage;
import io.github.backstop.port.status.Condition;
import io.github.backstop.ra.BackstopListenerPort;
import io.github.backstop.ra.server.TestNaming;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of a real port's administered object, as the console shows and applies it. */
class ApplyTest extends WatchedOrders {

    private static final String BUTTON = "data-action=\"apply\"";

    private final TestNaming naming = TestNaming.open();
    private final BackstopListenerPort object = new BackstopListenerPort();

    @AfterEach
    void unbind() {
        naming.close();
    }

    private void start(String settings) throws Exception {
        naming.bind("lp/orders", object);
        deploy("listenerPortJndi=lp/orders " + settings);
        await().until(() -> port.getState().equals("STARTED") && !port.isStarting());
    }

    private String apply() {
        return console.send("POST /apply-settings?port=" + PORT);
    }

    @Test
    void aSavedValueIsShownAppliedAndAudited() throws Exception {
        start("");
        object.setOtherProperties("recoveryInterval=5");

        assertThat(console.page(PORT))
                .contains("saved: <b><bdi>5 seconds</bdi></b>, active: <bdi>60 seconds", BUTTON);
        assertThat(console.page(PORT, Http.VIEWER)).contains("Saved, but not yet active").doesNotContain(BUTTON);
        assertThat(console.text("/check")).contains("NOTE SETTINGS_PENDING", "recoveryInterval=5 in place of 60");
        assertThat(command("show", PORT)).containsPattern("recoveryInterval +5 +60 +seconds");

        assertThat(apply()).startsWith("200").contains("Applied recoveryInterval=5 in place of 60.");

        assertThat(console.tab(PORT, "settings")).doesNotContain(BUTTON).containsSubsequence("Change lp/orders",
                ">recoveryInterval<", "5 seconds", "<details>", ">drainTimeout<", "30 seconds");
        assertThat(console.text("/check")).doesNotContain("SETTINGS_PENDING");
        await().untilAsserted(() -> assertThat(console.text("/history")).containsPattern("alice.*Applied recovery"));
    }

    @Tag("console")
    @Test
    void anInvalidValueIsExplainedAndDoesNotEndAPause() throws Exception {
        start(FLOW);
        object.setMaximumRetries("<five>");

        assertThat(console.page(PORT)).contains("cannot be used", "maximumRetries=&lt;five&gt;").doesNotContain(BUTTON);
        assertThat(apply()).startsWith("409").contains("Nothing was changed");
        send("outage", "outage", "outage", "outage", "outage");
        awaitCondition(Condition.PAUSED);
        fixed = true;
        passUntil(() -> port.getCommitted() == 5);
        assertThat(console.tab(PORT, "events")).contains("BSTP6501W");
    }

    @Tag("console")
    @Test
    void valuesThatTheQueueRefusesAreNotAppliedUntilItIsAltered() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(1)");
        start("");
        object.setOtherProperties("retryFor=60");

        assertThat(apply()).startsWith("409").contains("Nothing was changed", "BOTHRESH(1)", "Correct that");
        send("good");
        await().until(() -> port.getCommitted() == 1);
        assertThat(port.getSettings()).containsEntry("retryFor", "0");
        assertThat(console.page(PORT)).contains("cannot be used", BUTTON);

        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        assertThat(apply()).startsWith("200");
        assertThat(port.getSettings()).containsEntry("retryFor", "60");
    }

    /** With BOTHRESH(1), a good message that was backed out only once would be moved. */
    @Tag("console")
    @ParameterizedTest
    @ValueSource(strings = {"", "engine=BACKSTOP", "nonASFTimeout=200", "maximumMessages=5"})
    void underTrafficEachMessageIsDeliveredOnce(String settings) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(" + (settings.startsWith("maximumMessages") ? 2 : 1) + ")");
        start(settings);
        port.stop();
        send(Stream.generate(() -> "good").limit(600).toArray(String[]::new));
        port.start();

        for (String sessions : List.of("3", "1", "4", "2")) {
            object.setMaximumSessions(sessions);
            assertThat(port.applySettings("alice")).startsWith("Applied maximumSessions=" + sessions);
        }

        await().until(() -> queueManager.queue("ORDERS").depth() == 0 && port.getCommitted() == 600);
        assertThat(port.getDelivered()).isEqualTo(600);
    }

    @Tag("console")
    @Test
    void aRetryingMessageKeepsItsClock() throws Exception {
        start(FLOW);
        send("poison");
        passUntil(() -> port.getRolledBack() >= 4 && port.getWaitingCount() == 1);
        OpenWaitingMessage before = port.getWaitingMessages().get(0);
        object.setMaximumSessions("2");

        assertThat(apply()).startsWith("200");

        passUntil(() -> port.getWaitingMessages().stream().anyMatch(now -> now.getFailures() > before.getFailures()));
        assertThat(port.getWaitingMessages().get(0).getSince()).isEqualTo(before.getSince());
        assertThat(port.getWaitingMessages().get(0).getFailedSeconds()).isGreaterThan(before.getFailedSeconds());
    }

    @Tag("console")
    @Test
    void aNonDurableSubscriptionIsRefusedUnlessStopped() throws Exception {
        start("queueName= destinationType=jakarta.jms.Topic destination=news");
        object.setMaximumRetries("5");

        assertThat(apply()).startsWith("409").contains("non-durable subscription");
        assertThat(port.getMaximumRetries()).isZero();
        port.stop();
        assertThat(apply()).contains("It stays stopped.");
    }

    @Tag("console")
    @Test
    void anotherQueueNeedsARestartOfTheApplication() throws Exception {
        start("");
        object.setQueueName("BOQ");

        assertThat(console.page(PORT)).contains("restart the application").doesNotContain(BUTTON);
    }

    @Tag("console")
    @Test
    void aPortWithoutAnObjectNeedsADeployment() throws Exception {
        deploy("");
        awaitCondition(Condition.STARTED);

        assertThat(console.tab(PORT, "settings")).contains("deploy the application again");
        assertThat(apply()).startsWith("409").contains("deploy the application again");
    }
}
