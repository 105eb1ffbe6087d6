// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that the port has found with a backout count of 4. A browser sees fewer of its traits than a bean. */
class InheritedEntryTest {

    private static final MessageKey BROWSED = new MessageKey("a", Fingerprint.of(Map.of("put", "1")));
    private static final MessageKey RECEIVED = new MessageKey("a", Fingerprint.of(Map.of("put", "1", "body", "x")));
    private static final MessageKey TWIN = new MessageKey("a", Fingerprint.of(Map.of("put", "2", "body", "x")));

    private long now = 1_000_000;
    private final FailureRecord record = Examples.timedRecord(() -> now);
    private final MessageStates states = record.states();

    @BeforeEach
    void find() {
        states.inherit(BROWSED, 4);
        states.seen("Q1", BROWSED, 4, true);
    }

    @Test
    void itIsListedAfterASecondAndRaisesNoAlert() {
        now += 999;
        assertThat(states.waiting()).isEmpty();
        now++;
        assertThat(states.waiting()).map(Retry::tries).containsExactly(0);
        assertThat(states.isRetrying(BROWSED)).isTrue();
        assertThat(states.failingFor(Duration.ZERO, Examples.NOON.plusSeconds(1))).isZero();

        states.end(RECEIVED.text());
        assertThat(states.isRetrying(BROWSED)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClockStartsOnlyAtTheFirstFailureHere(boolean ofTwin) {
        MessageKey failed = ofTwin ? TWIN : RECEIVED;
        now += 1_000_000;
        record.delivering(failed, 4);
        assertThat(states.wasDeliveredHere("a")).as("which would spare it a crash note").isFalse();

        Retry retry = states.failed(new Suspect(failed, Blame.UNKNOWN, "shop.Failure", 5, 1, Examples.NOON), "failed",
                30_000, true);

        assertThat(retry.failedFor()).isZero();
        assertThat(states.waiting()).containsExactly(retry);
        assertThat(states.wasDeliveredHere("a")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOperatorsMoveTakesNeitherATwinNorAResentMessage(boolean browsedAgain) {
        record.moveNext(BROWSED, record.policy().overdue());
        assertThat(record.pendingMove(RECEIVED.text(), 5)).isPresent();
        assertThat(record.pendingMove(RECEIVED.text(), 4)).isEmpty();
        assertThat(record.pendingMove(TWIN.text(), 5)).isEmpty();

        if (browsedAgain) {
            states.inherit(BROWSED, 1);
        } else {
            record.delivering(RECEIVED, 0);
        }

        assertThat(record.hasPendingMoves()).isFalse();
    }
}
