// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.runtime.support.PortFixture;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastingFaultsTest {

    private final PortFixture fixture = new PortFixture("profile", "production").open();

    /** The history has a provider's code, but not its text. */
    public static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int code;

        Refused(int code, String text) {
            super(text + ": reason " + code);
            this.code = code;
        }

        public int getReasonCode() {
            return code;
        }
    }

    private void pass(int seconds) {
        fixture.work.runAll();
        fixture.time.advance(Duration.ofSeconds(seconds));
        fixture.work.runAll();
    }

    private void failToConnect(int times, int code) {
        for (int i = 0; i < times; i++) {
            fixture.delegate.failNext(new Refused(code, "call " + i));
            pass(5);
        }
    }

    private void stopAndRestart(int times, String reason) {
        for (int i = 0; i < times; i++) {
            fixture.port.noPlaceForMessage(Sentence.of("message ID:" + Integer.toHexString(i) + ": " + reason));
            pass(5);
        }
    }

    @Test
    void unlimitedReconnectionsGiveTheFirstAChangedCodeAReminderAndTheEnd() {
        fixture.delegate.lastLife().connectionLost(new Refused(2009, "broken"));
        failToConnect(200, 2538);
        pass(5);

        assertThat(fixture.port.history()).extracting(HistoryEntry::text).satisfiesExactly(
                end -> assertThat(end).contains("201"),
                reminder -> assertThat(reminder).contains("2538", "it has failed 182 times since"),
                changed -> assertThat(changed).contains("2538", "attempt 2 of unlimited"),
                first -> assertThat(first).contains("2009"),
                start -> assertThat(start).startsWith("started"));
        assertThat(fixture.events).hasSize(203);
    }

    @Test
    void limitedReconnectionsAreEachReported() {
        fixture.settings("recoveryRetries", "9", "recoveryInterval", "5");
        fixture.delegate.lastLife().connectionLost(new IllegalStateException("away"));
        failToConnect(4, 2538);

        assertThat(fixture.port.history()).filteredOn(entry -> entry.id().equals("BSTP0013W")).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({"MQRC_Q_FULL 2053, MQRC_PUT_INHIBITED 2051", "it is full, it is gone"})
    void restartsGiveTheFirstAReminderAChangedReasonAndTheEnd(String one, String other) {
        stopAndRestart(200, one);
        stopAndRestart(3, other);
        pass(10);

        assertThat(fixture.port.history()).extracting(HistoryEntry::text).satisfiesExactly(
                end -> assertThat(end).startsWith("started"),
                changed -> assertThat(changed).contains(other),
                reminder -> assertThat(reminder).contains(one, "it has failed 181 times since"),
                first -> assertThat(first).startsWith("stopped").contains(one),
                stopping -> assertThat(stopping).startsWith("stopping"),
                start -> assertThat(start).startsWith("started"));
        assertThat(fixture.events).hasSize(1 + 3 * 203);

        stopAndRestart(1, other);
        assertThat(fixture.port.history()).as("a new fault").hasSize(8);
    }

    @Test
    void anOperatorsStopInAnAttemptFollowsItsStart() {
        stopAndRestart(2, "full");
        fixture.port.stop();
        pass(60);

        assertThat(fixture.port.history()).extracting(entry -> entry.text().split("\\W", 2)[0])
                .containsExactly("stopped", "stopping", "started", "stopped", "stopping", "started");
    }
}
