// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortHealthTest {

    private static final FailureCause TIMEOUT = new FailureCause("transaction timeout", "", "");

    private static Delivery begin(PortFixture fixture, String id, int count) {
        Delivery delivery = (Delivery) fixture.port.enter();
        assertThat(delivery.started(id, count, count > 1)).isTrue();
        return delivery;
    }

    private static void assertWithheld(PortFixture fixture, int count) {
        Delivery delivery = (Delivery) fixture.port.enter();
        assertThat(delivery.started("ID:1", count, true)).isFalse();
        delivery.completed(DeliveryOutcome.REFUSED_BY_GATE, null);
        fixture.work.runAll();
        assertThat(fixture.port.state().stoppedBy()).isEqualTo(StoppedBy.POISON);
        assertThat(fixture.port.state().reason()).contains("ID:1", "stopBeforeDelivery");
    }

    @Test
    void aRecoveryThatWaitsIsAProblemAndNoStall() {
        PortHealth health = new PortFixture().open().port.health();
        try (RecoveryWait wait = RecoveryWait.forDatabase("shop")) {
            assertThat(health.condition()).isEqualTo("STARTED");
            wait.failed(Sentence.of("down"), List.of(Path.of("marker")));
            wait.failed(Sentence.quoting("no\ngrant", "a.Refusal"), List.of(Path.of("marker")));

            assertThat(health.condition()).isEqualTo("PROBLEM");
            assertThat(health.problem()).containsOnlyOnce("database shop").contains("delete marker,").endsWith("grant")
                    .hasLineCount(1);
            assertThat(health.status().get("remedy")).contains("database shop", "delete marker,")
                    .doesNotContain("last attempt");
            assertThat(health.status().get(PortStatus.PLAIN_PROBLEM)).endsWith("failed with a.Refusal");
            assertThat(health.status()).containsEntry("outline", "a.Refusal");
            assertThat(health.status().get("fault")).isEmpty();
            assertThat(health.isStalled()).as("which would change the health verdict").isFalse();
        }
        assertThat(health.condition()).isEqualTo("STARTED");
    }

    @Test
    void namesEachHungDeliveryOnceAndIsStalledWhileAllSessionsHang() {
        PortFixture fixture = new PortFixture("hungDeliveryThreshold", "10", "maximumSessions", "2").open();
        PortHealth health = fixture.port.health();
        Delivery first = begin(fixture, "ID:1", 1);
        fixture.time.advance(Duration.ofSeconds(9));
        begin(fixture, "ID:2", 1);
        assertThat(health.problem()).isEmpty();

        fixture.time.advance(Duration.ofSeconds(1));
        assertThat(health.problem()).contains("ID:1", "10 s", Thread.currentThread().getName()).doesNotContain("ID:2");
        assertThat(health.isStalled()).isFalse();

        fixture.time.advance(Duration.ofSeconds(9));
        assertThat(health.isStalled()).isTrue();

        first.completed(DeliveryOutcome.COMMITTED, null);
        assertThat(health.isStalled()).isFalse();
        assertThat(fixture.port.history()).extracting(HistoryEntry::id)
                .containsExactly("BSTP0363I", "BSTP0362W", "BSTP0362W", "BSTP0001I");
    }

    @Test
    void aSessionThatWaitsForAMessageIsNotHungAndNeedsNoTimer() {
        PortFixture fixture = new PortFixture().open();
        fixture.deliver("ID:1", 1, DeliveryOutcome.COMMITTED, null);
        fixture.port.enter();

        fixture.time.advance(Duration.ofHours(1));

        assertThat(fixture.port.health().problem()).isEmpty();
        assertThat(fixture.time.timers()).isZero();
    }

    @Test
    void aTimeoutCountsAtOnceAndOnlyOnce() {
        PortFixture fixture = new PortFixture("maximumRetries", "2", "maximumSessions", "5").open();
        Delivery first = begin(fixture, "ID:1", 1);
        first.timedOut(TIMEOUT);
        first.timedOut(TIMEOUT);
        assertThat(fixture.port.admits()).isTrue();

        begin(fixture, "ID:1", 2).timedOut(TIMEOUT);
        first.completed(DeliveryOutcome.ROLLED_BACK, null);

        assertThat(fixture.port.state().stoppedBy()).isEqualTo(StoppedBy.POISON);
        assertThat(fixture.port.snapshot().rolledBack()).isEqualTo(2);
        assertThat(fixture.port.snapshot().activeSessions()).isEqualTo(1);
    }

    @Test
    void onlyAnOperatorLetsThroughAMessageThatMayHaveCrashedTheServer() {
        PortFixture fixture = new PortFixture("maximumRetries", "2", "stopBeforeDelivery", "true",
                "halfOpenAfter", "5").open();
        begin(fixture, "ID:0", 2).completed(DeliveryOutcome.COMMITTED, null);
        assertWithheld(fixture, 3);

        fixture.time.advance(Duration.ofSeconds(5));
        fixture.work.runAll();
        assertWithheld(fixture, 4);

        fixture.start();
        begin(fixture, "ID:1", 5);
    }

    @Test
    void aMessageThatCannotGoBackIsNotWithheld() {
        PortFixture fixture = new PortFixture("stopBeforeDelivery", "true").open();
        Delivery delivery = (Delivery) fixture.port.enter();

        delivery.alreadyAcknowledged();

        assertThat(delivery.started("ID:1", 5, true)).isTrue();
    }

    @Test
    void aDeliveryThatWaitsForPayarasRecoverySaysSoAlsoAfterEarlierOnes() throws InterruptedException {
        PortFixture fixture = new PortFixture().open();
        fixture.deliver("ID:1", 1, DeliveryOutcome.COMMITTED, null);
        EventSemaphore recovery = new EventSemaphore();
        Thread session = new Thread(() -> {
            fixture.port.enter();
            recovery.waitUntilInterrupted();
        });
        session.start();
        try {
            await().until(() -> session.getState() == Thread.State.WAITING);
            assertThat(fixture.port.health().problem()).contains("the server has finished its transaction recovery");
        } finally {
            session.interrupt();
            session.join();
        }
        assertThat(fixture.port.health().problem()).isEmpty();
    }

    /** Has the name of the class on which Payara lets the delivery's thread wait. */
    private static final class EventSemaphore {
        synchronized void waitUntilInterrupted() {
            try {
                while (true) {
                    wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
