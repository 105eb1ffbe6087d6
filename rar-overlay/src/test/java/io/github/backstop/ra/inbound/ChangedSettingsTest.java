// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a port makes of its saved values and its destination, when either changes. */
@Tag("client")
@Tag("adapter")
class ChangedSettingsTest extends AdministeredPort {
    private static final String PROFILE = "profile=production ";

    private void assertDelivers() throws Exception {
        long before = port.getCommitted();
        send("good");
        await().until(() -> port.getCommitted() == before + 1);
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, 3, true", "TOPIC, 3, false", "QUEUE, 1, true", "QUEUE, 1, false"})
    void theProfilesRetryForComesBackWhenItsObstacleHasGone(Source source, int threshold, boolean byApply)
            throws Exception {
        start(source, threshold, PROFILE);
        assertThat(port.getSettings()).containsEntry("retryFor", "0");
        alter(0);

        if (byApply) {
            assertThat(apply()).contains("after failing for 15 minutes");
        } else {
            cutConnections();
        }

        await().until(() -> isStarted() && port.getSettings().get("retryFor").equals("900"));
        assertDelivers();
    }

    @ParameterizedTest
    @CsvSource({"0, ordered", "3, counted with outages"})
    void keepOrderFalseChangesNothingOnATopic(int threshold, String mode) throws Exception {
        start(Source.TOPIC, threshold, PROFILE + "keepOrder=false");

        assertThat(port.forecast(0).mode()).isEqualTo(mode);
    }

    @Test
    void aSubscriptionThatRefusesRetryForCanBeRestarted() throws Exception {
        start(Source.TOPIC, 2, PROFILE);
        port.stop();

        port.start();

        assertThat(port.getState()).isEqualTo("STARTED");
        assertDelivers();
    }

    @ParameterizedTest
    @CsvSource({"QUEUE, profile=production keepOrder=true", "TOPIC, retryFor=60"})
    void applyClosesNothingIfTheAlteredQueueRefusesTheValues(Source source, String settings) throws Exception {
        start(source, 0, settings);
        alter(5);

        assertThatThrownBy(this::apply).hasMessageContainingAll("Nothing was changed", "BOTHRESH(5)");

        assertDelivers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void moreSessionsThanTheChannelTakesAreTakenBack(boolean byApply) throws Exception {
        mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) MAXINST(10) SHARECNV(1)");
        start(Source.QUEUE, 0, "", spec -> spec.setNonASFTimeout("200"));
        save("maximumSessions=20");

        if (byApply) {
            assertThatThrownBy(this::apply).hasMessageContaining("former values were restored");
        } else {
            cutConnections();
        }

        await().until(() -> isStarted() && !port.savedSettings().problem().isEmpty());
        assertThat(port.getMaximumSessions()).isOne();
        assertDelivers();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retryFor=60", "maximumRetries=5"})
    void aSlowDeliveryHoldsUpOnlyItsOwnBean(String settings) throws Exception {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        service.call = () -> Waits.join(slow);
        start(Source.QUEUE, 0, settings + " drainTimeout=1", spec -> spec.setMessageSelector("color <> 'blue'"));
        TestBean other = TestBean.transacted("other", (message, transaction) -> { });
        site.activate("port", other, spec -> {
            spec.setListenerPortJndi("lp/port");
            spec.setMessageSelector("color = 'blue'");
        });
        site.time().stop(); // or the delivery could be overdue before Apply begins
        site.sendColored("blue", "red", "pink");
        await().until(() -> bean.seen().size() == 1 && other.seen().size() == 1);
        save(settings + " drainTimeout=2");

        try {
            assertThatThrownBy(this::apply).hasMessageContaining("outlasted drainTimeout");
            site.time().resume();
            site.sendColored("blue");

            await().until(() -> other.seen().size() == 2);
            assertThat(bean.bodies()).containsExactly("red");
        } finally {
            slow.complete(null);
        }
        await().untilAsserted(() -> assertThat(service.processed).containsExactly("red", "pink"));
        assertThat(bean.seen()).noneMatch(TestBean.Seen::redelivered);
    }

    @Test
    void theAnswerHasTheNewSentenceAndTheWarningsOfTheStart() throws Exception {
        mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)");
        start(Source.QUEUE, 3, "maximumRetries=5");
        save("maximumRetries=5 backoutRequeueQueue=TPYO poisonExceptions=shop.Mistyped");

        assertThat(apply()).contains("dead-lettered to DLQ after 3 deliveries", "DEFINE QLOCAL('TPYO')", "BSTP1727W")
                .containsPattern("BSTP\\d+W[^.]*shop.Mistyped");
    }

    @Test
    void aStoppedPortForecastsItsSavedValues() throws Exception {
        start(Source.QUEUE, 3, "");
        port.stop();

        save("maximumRetries=5");

        assertThat(sentence()).contains("moved to BOQ after 3").isEqualTo(port.explain().getOutcome());
        assertThat(apply()).contains("It stays stopped", sentence());
    }

    @Test
    void anIdlePortOnAnExclusiveQueueHasNoActiveSessionAndRefusesASecond() throws Exception {
        mqsc("ALTER QLOCAL(Q1) DEFSOPT(EXCL)");
        start(Source.QUEUE, 0, "retryFor=60");
        await().until(() -> !bean.transactions().isEmpty());

        assertThat(port.getActiveSessions()).isZero();
        save("retryFor=60 maximumSessions=2");
        assertThat(port.savedSettings().problem()).contains("one consumer at a time");
    }

    @Test
    void withIbmsEngineTheSentenceGivesTheThresholdThatThePortApplies() throws Exception {
        start(Source.QUEUE, 5, PROFILE + "engine=IBM backoutThreshold=2");

        send("bad", "good");

        await().until(() -> site.depth("BOQ") == 1);
        assertThat(sentence()).contains("moved to BOQ after 2 deliveries");
        assertThat(bean.bodies()).filteredOn("bad"::equals).hasSize(2);
    }
}
