// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.port.PortRow;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.port.status.Condition;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.BackstopListenerPort;
import io.github.backstop.ra.server.TestNaming;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the overview, a port's page and the check say about a real port that is in trouble or was set up wrongly. */
@Tag("console")
class IncidentPagesTest extends WatchedOrders {
    private final TestNaming naming = TestNaming.open();
    private final BackstopListenerPort object = new BackstopListenerPort();

    @AfterEach
    void unbind() {
        naming.close();
    }

    private void start(String settings, Condition condition) throws Exception {
        naming.bind("lp/orders", object);
        deploy("listenerPortJndi=lp/orders " + settings);
        awaitCondition(condition);
    }

    @ParameterizedTest
    @CsvSource({"retryFor, 30m, ORDERS", "retryFor, 30m, BOQ", "queueName, a b, ORDERS"})
    void aSavedValueThatWouldStopThePortIsAWarning(String name, String value, String queue) throws Exception {
        start(FLOW, Condition.STARTED);
        object.setQueueName(queue);
        object.giveAll(Map.of(name, value));

        assertThat(console.text("/check")).contains("WARNING SAVED_SETTINGS_INVALID", name + "=" + value);
        await().untilAsserted(() -> assertThat(console.overview()).contains(name + "=" + value, "badge warn"));
    }

    @Test
    void aCorrectedQueueNameOnlyNeedsARestart() throws Exception {
        object.setQueueName("ODRERS");
        start("recoveryRetries=0", Condition.STOPPED);
        object.setQueueName("ORDERS");
        assertThat(console.page(PORT)).contains("Saved; restart the application")
                .doesNotContain("invalid", "Then start the port");
        assertThat(console.text("/check")).contains("NOTE SETTINGS_PENDING").doesNotContainIgnoringCase("invalid");

        port.start();
        await().until(() -> port.getStoppedBy().equals("CONFIGURATION"));

        await().untilAsserted(() -> assertThat(List.of(console.page(PORT), console.overview())).allSatisfy(page ->
                assertThat(page).contains("Saved; restart the application").doesNotContain("invalid", "Correct the")));
    }

    @Test
    void aStoppedPortHasNoApplyButton() throws Exception {
        send("poison");
        start("", Condition.STOPPED);
        object.setMaximumRetries("5");

        assertThat(console.page(PORT)).contains("Saved, but not yet active").doesNotContain("\"apply\"");
    }

    @Test
    void aPausedPortShowsNoTimeForAMove() throws Exception {
        send("outage", "outage", "outage", "outage", "outage");
        start(FLOW, Condition.PAUSED);

        assertThat(console.page(PORT)).doesNotContainIgnoringCase("earliest move")
                .contains("Nothing is moved while the port is paused", "Retry all", "Move all");
        assertThat(port.getFirstMove()).isEmpty();
        assertThat(command("waiting", PORT)).contains("\nclocksRun: false\n");
        assertThat(port.explain().getSteps()).noneMatch(step -> step.contains("ID:"));
    }

    @Test
    void aMissingInputQueueIsNamedOnlyInItsRow() throws Exception {
        start("queueName=ODRERS recoveryRetries=0", Condition.STOPPED);
        console.failures.messages().refresh();

        assertThat(console.overview()).contains("ODRERS does not exist");
        assertThat(console.overview(Http.OPERATOR).failures().freshness().warnings()).isEmpty();
    }

    @Test
    void aMissingBackoutQueueIsNamedOnlyInItsRowWhichCountsTheDeadLetters() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)\nALTER QLOCAL(ORDERS) BOTHRESH(1) BOQNAME(NONE)");
        send("poison");
        start("maximumRetries=5", Condition.STARTED);
        passUntil(() -> !port.getAdvice().isEmpty() && queueManager.queue("DLQ").browse().stream()
                .anyMatch(QueuedMessage::available));
        console.failures.messages().refresh();

        assertThat(console.overview(Http.OPERATOR).rows().get(0)).extracting(PortRow::backedOut, PortRow::deadLettered)
                .containsExactly(MessageCount.UNKNOWN, MessageCount.of(1));
        assertThat(console.overview()).contains("NONE does not exist");
        assertThat(console.overview(Http.OPERATOR).failures().freshness().warnings()).isEmpty();
    }
}
