// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.retry.CrashNotes;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.QuietPortLog;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port behind a wrapped adapter starts after crashes in the deliveries of some messages. */
@ExtendWith(QuietPortLog.class)
class CrashedDeliveryTest {

    @TempDir
    private Path notes;

    private PortFixture startAfter(int crashes, String... ids) {
        for (int crash = 0; crash < crashes; crash++) {
            for (String id : ids) {
                new CrashNotes(Optional.of(notes), new AtomicLong(Long.MIN_VALUE), () -> 0, (file, cause) -> {
                    throw new UncheckedIOException(cause);
                }).begin(id, new MessageKey(id, Fingerprint.NONE));
            }
        }
        return new PortFixture(builder -> builder.crashNotes(notes).crashTurn = new AtomicLong(Long.MIN_VALUE),
                "retryFor", "60", "maximumSessions", "2", "drainTimeout", "0").open();
    }

    private static boolean reachesBean(PortFixture fixture, String id, int count) {
        Delivery delivery = (Delivery) fixture.port.enter();
        boolean admitted = delivery.started(id, count, true);
        if (!admitted) {
            delivery.completed(DeliveryOutcome.REFUSED_BY_GATE, null);
        }
        return admitted;
    }

    @Test
    void theKillerIsMovedWithItsCauseAndThenForgotten() {
        PortFixture fixture = startAfter(3, "killer");
        assertThat(reachesBean(fixture, "killer", 5)).isFalse();

        FailureRecord record = fixture.port.outages().record();
        assertThat(record.pendingMove("killer", 1).orElseThrow().why()).contains("crashed");
        assertThat(record.current("killer").orElseThrow().last().deliveryCount()).isEqualTo(4);
        assertThat(record.isRecounted(new MessageKey("killer", Fingerprint.NONE))).isTrue();
        assertThat(fixture.port.outages().status()).isEmpty();
        record.left("killer");
        assertThat(notes).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"closeGate", "hold", "close"})
    @SuppressWarnings("FutureReturnValueIgnored") // the delivery never ends
    void theFirstStepOfAnOrderlyStopDeletesTheNoteOfARunningDelivery(String step) {
        PortFixture fixture = startAfter(0);
        assertThat(CompletableFuture.supplyAsync(() -> reachesBean(fixture, "slow", 2),
                task -> new Thread(task).start()).join()).isTrue();
        assertThat(notes).isNotEmptyDirectory();

        switch (step) {
            case "closeGate" -> fixture.port.closeGate(fixture);
            case "hold" -> fixture.port.hold();
            default -> fixture.port.close();
        }

        assertThat(notes).isEmptyDirectory();
    }

    @Test
    void aSuspectWaitsWhileAnotherHasItsTurn() {
        PortFixture fixture = startAfter(1, "one", "two");
        assertThat(reachesBean(fixture, "one", 3)).isTrue();
        assertThat(reachesBean(fixture, "two", 3)).isFalse();
        fixture.work.runAll();
        assertThat(fixture.port.outages().status().orElseThrow().cause()).contains("the server crashed");
        assertThat(fixture.port.outages().record().hasPendingMoves()).isFalse();
    }

    @Test
    void anAttemptFailsWhileItsSuspectStillHasNoTurn() {
        PortFixture fixture = startAfter(1, "one", "two");
        reachesBean(fixture, "one", 3);
        reachesBean(fixture, "two", 3);
        fixture.port.outages().tryNow();
        fixture.work.runAll();

        assertThat(reachesBean(fixture, "two", 4)).isFalse();
        fixture.time.advance(Duration.ofSeconds(1));

        assertThat(fixture.port.outages().status().orElseThrow().failedAttempts()).isEqualTo(1);
    }
}
