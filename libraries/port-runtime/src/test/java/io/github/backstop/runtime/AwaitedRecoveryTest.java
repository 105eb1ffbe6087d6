// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AwaitedRecoveryTest {

    /** Has the name of the lock on which Payara's transactions wait for its recovery. */
    private static final class EventSemaphore { }

    @Test
    void aDeliveryThatWaitsForRecoveryIsNotReportedAsAHungBean() throws InterruptedException {
        PortFixture fixture = new PortFixture("hungDeliveryThreshold", "10").open();
        EventSemaphore recovery = new EventSemaphore();
        Thread session = new Thread(() -> {
            Delivery delivery = (Delivery) fixture.port.enter();
            delivery.started("ID:1", 1, false);
            synchronized (recovery) {
                delivery.completed(DeliveryOutcome.COMMITTED, null);
            }
        });
        synchronized (recovery) {
            session.start();
            await().until(() -> fixture.port.health().status().get("waitsFor").contains("RECOVERY"));
            fixture.time.advance(Duration.ofSeconds(11));
        }
        session.join();

        assertThat(fixture.port.history()).extracting(HistoryEntry::id).contains("BSTP0368W")
                .doesNotContain("BSTP0362W");
    }
}
