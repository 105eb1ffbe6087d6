// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.journal.JournalQueue;
import io.github.backstop.port.journal.JournalSpool;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalRecordingTest {

    private final JournalQueue queue = new JournalQueue(ManagementFactory.getPlatformMBeanServer());

    @BeforeEach
    @AfterEach
    void reset() {
        System.clearProperty("backstop.journal.enabled");
        queue.stopSpooling();
        queue.take(JournalQueue.CAPACITY);
    }

    private List<String> codes() {
        return queue.take(JournalQueue.CAPACITY).stream().map(entry -> entry.get(entry.indexOf("code") + 1)).toList();
    }

    @Test
    void recordsEachFailureBeforeTheStopAndNothingOfASuccess() {
        PortFixture fixture = new PortFixture("maximumRetries", "2").open();
        fixture.deliver("ID:good", 1, DeliveryOutcome.COMMITTED, null);
        fixture.deliverPoison(0, 5);
        fixture.work.runAll();
        fixture.port.messages().asked("start", "olga");

        assertThat(codes())
                .containsExactly("BSTP0001I", "BSTP0011I", "BSTP0011I", "BSTP0010I", "BSTP0012W", "BSTP0040I");
    }

    @Test
    void recordsATimeoutOnce() {
        Delivery delivery = (Delivery) new PortFixture("maximumRetries", "5").open().port.enter();
        delivery.started("ID:slow", 1, false);
        delivery.timedOut(new FailureCause("transaction timeout", "", ""));
        delivery.completed(DeliveryOutcome.ROLLED_BACK, null);

        assertThat(codes()).containsOnlyOnce("BSTP0011I");
    }

    @Test
    void withoutAConsoleDeliveriesGoOnAndActionsStillHaveRoom() {
        PortFixture fixture = new PortFixture("maximumRetries", "-1").open();
        long before = queue.dropped();

        assertThat(fixture.deliverPoison(0, 12_000)).isEqualTo(12_000);
        fixture.port.messages().asked("stop", "olga");

        assertThat(queue.dropped() - before).isEqualTo(2001);
        assertThat(codes()).hasSize(10_001).endsWith("BSTP0040I");
    }

    @Test
    void anAuditNamesEveryMessage() {
        List<String> ids = IntStream.range(0, 250).mapToObj(i -> "ID:" + i).toList();

        new PortFixture().port.messages().audit("olga", "deleted from BOQ", ids);

        assertThat(queue.take(10).stream().flatMap(List::stream).filter(field -> field.startsWith("ID:")))
                .containsExactlyElementsOf(ids);
    }

    @Test
    void aPortThatClosesAfterTheConsoleSpoolsItsEntries(@TempDir Path directory) throws IOException {
        PortFixture fixture = new PortFixture("maximumRetries", "5").open();
        JournalSpool spool = new JournalSpool(directory);
        queue.startSpooling(spool);
        fixture.deliverPoison(0, 1);
        fixture.port.close();

        assertThat(queue.size()).isZero();
        spool.drain(entry -> queue.offer(entry, 1));
        assertThat(codes()).containsExactly("BSTP0001I", "BSTP0011I", "BSTP0010I", "BSTP0005I");
    }

    @Test
    void recordsNothingWhenSwitchedOff() {
        System.setProperty("backstop.journal.enabled", "false");

        new PortFixture().open().deliverPoison(0, 1);

        assertThat(codes()).isEmpty();
    }
}
