// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.signals.Scrapes;
import io.github.backstop.port.status.Condition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator hears of failures under the production profile. Prometheus must be on the PATH. */
@Tag("console")
class FailingMessagesTest extends WatchedOrders {
    private static final String FIRING = "failing firing " + PORT;
    private static final String RESOLVED = "failing resolved " + PORT;

    private void sendGood() throws Exception {
        long before = port.getCommitted();
        send("good");
        await().until(() -> port.getCommitted() > before);
    }

    private void failBetweenGoodOnes(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            send("bad");
            sendGood();
        }
    }

    private void passWithTraffic(int seconds, int interval) throws Exception {
        for (int passed = 0; passed < seconds; passed += interval) {
            pass(interval);
            sendGood();
        }
    }

    @Test
    void aPartialOutageIsReportedOnceWithinThreeMinutesAndSoIsItsEnd() throws Exception {
        deploy(FLOW + " maximumSessions=4");
        time.stop();
        failBetweenGoodOnes(30);
        passWithTraffic(120, 3);

        assertThat(alertsOfPrometheus("keep failing")).containsOnlyOnce("\"port\":")
                .contains("BackstopMessagesFailing", "firing", "30 messages of port LP.ORDERS keep failing",
                        "before the earliest move, at 2");
        assertThat(queueManager.queue("BOQ").depth()).isZero();
        assertThat(chat.events()).containsExactly(FIRING);
        assertThat(List.of(chat.accepted.get(0).getString("text"), Scrapes.health(console.fleet), console.overview(),
                console.page(PORT), command("fleet"), console.send("GET /check"))).allSatisfy(view ->
                assertThat(view).contains("30 messages keep failing", ". The earliest move is at"));

        assertThat(console.overview()).contains("IOException: no exchange rate");
        assertThat(chat.accepted.get(0).getString("reason")).startsWith("java.io.IOException at ");
        assertThat(chat.accepted.get(0).toString()).doesNotContain("exchange rate");
        assertThat(List.of(console.overview(), console.page(PORT))).noneMatch(page -> page.contains(" UTC"));
        fixed = true;
        pass(180);
        passUntil(() -> chat.events().size() > 1);
        assertThat(chat.events()).containsExactly(FIRING, RESOLVED);
    }

    @Test
    void onePoisonMessageOnAQuietQueueIsNoStall() throws Exception {
        deploy(FLOW + " maximumSessions=3", "bad");
        passWithTraffic(750, 150);
        assertThat(chat.events()).containsExactly(FIRING);

        pass(180);
        passUntil(() -> chat.events().size() > 2);
        assertThat(chat.events()).containsExactlyInAnyOrder(FIRING, RESOLVED, "backed_out firing BOQ on QM1");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void anOutageThatHeartbeatsHideIsReportedBeforeAnyMove(int oneIn) throws Exception {
        deploy(FLOW + " maximumSessions=5");
        time.stop();
        for (int seconds = 0; seconds < 180 && chat.events().isEmpty(); seconds += 3) {
            send(seconds / 3 % oneIn == 0 ? "good" : "outage");
            pass(3);
        }

        assertThat(chat.events()).hasSize(1).containsAnyOf(FIRING, "paused firing " + PORT);
        assertThat(queueManager.queue("BOQ").depth()).isZero();
    }

    @Test
    void aPassingFailureIsNotReported() throws Exception {
        deploy(FLOW);
        time.stop();
        failBetweenGoodOnes(3);
        passWithTraffic(30, 3);
        fixed = true;
        passWithTraffic(33, 3);
        await().until(() -> port.getWaitingCount() == 0);
        pass(180);

        assertThat(chat.events()).isEmpty();
    }

    @Test
    void theMessagesOfAPauseAreNotFailingAfterIt() throws Exception {
        deploy(FLOW, "outage", "outage", "outage", "outage", "outage");
        awaitCondition(Condition.PAUSED);
        pass(120);
        assertThat(console.page(PORT)).as("the warning of Move all").contains("data-outage=\"yes\"");
        fixed = true;
        passUntil(() -> port.getCommitted() == 5);
        pass(60);

        assertThat(chat.events()).containsExactly("paused firing " + PORT, "paused resolved " + PORT);
    }

    @Test
    void aMoveThatIsRepeatedWithoutRoomIsOneStop() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(0)");
        deploy(FLOW, "bad", "good");
        passUntil(() -> !chat.events().isEmpty());
        time.skip(Duration.ofMinutes(15));
        passUntil(() -> port.getStops().get("NO_PLACE_FOR_MESSAGE") > 0);
        for (int attempt = 0; attempt < 15; attempt++) {
            awaitCondition(Condition.STOPPED);
            long stops = port.getStops().get("NO_PLACE_FOR_MESSAGE");
            pass(6);
            assertThat(port.getCondition()).isEqualTo("STOPPED");
            await().until(() -> port.getStops().get("NO_PLACE_FOR_MESSAGE") > stops);
        }

        assertThat(chat.events()).containsExactly(FIRING, "stopped firing " + PORT);
    }

    @Test
    void aRestartInAnOutageDoesNotEndItsAlert() throws Exception {
        deploy(FLOW, "outage", "outage", "outage", "outage", "outage", "outage");
        passUntil(() -> !chat.events().isEmpty());

        undeploy();
        deploy(FLOW + " outagePause=60");
        pass(120);
        assertThat(chat.events()).containsExactly("paused firing " + PORT);

        fixed = true;
        passUntil(() -> chat.events().contains("paused resolved " + PORT));
    }
}
