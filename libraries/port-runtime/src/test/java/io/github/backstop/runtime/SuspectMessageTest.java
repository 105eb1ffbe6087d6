// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.SuspectMessage;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An ordered port names the message that is probably bad, and the setting that would move its like at once. */
class SuspectMessageTest extends RetryForFixture {

    private static SuspectMessage suspect(SimulatedQueue queue) {
        return StatusDetails.read(queue.port().health().status()).suspect();
    }

    static Stream<Arguments> faults() {
        return Stream.of(Arguments.of(PAGE, "java.lang.NumberFormatException"),
                Arguments.of(Assertions.catchThrowable(() -> LocalDate.parse("2027-02-30")),
                        "java.time.format.DateTimeParseException"),
                Arguments.of(new SQLException("value too long", "22001"), "state:22001"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theValueMovesSuchMessagesAtOnceAndNoOthers(Throwable fault, String value) {
        poison = new IllegalStateException(fault);
        SimulatedQueue before = ordered();
        before.put("bad");
        before.runFor(5);
        assertThat(suspect(before)).isEqualTo(new SuspectMessage("bad", value));

        SimulatedQueue after = ordered("poisonExceptions", value);
        outage = new IllegalStateException(new SQLException("deadlock", "40001"));
        after.put("bad");
        after.put("good");
        after.settle();
        assertThat(after.backedOut).containsExactly("bad");
    }

    @Test
    void theValueKeepsThePortsOwnEntries() {
        poison = PAGE;
        SimulatedQueue queue = ordered("poisonExceptions", "shop.BadOrder");
        queue.put("bad");
        queue.settle();

        assertThat(suspect(queue).poisonExceptions()).isEqualTo("java.lang.NumberFormatException,shop.BadOrder");
    }

    @Test
    void ofTwoBadMessagesInARowOneIsNamedAtAllTimes() {
        poison = PAGE;
        SimulatedQueue queue = ordered();
        queue.put("bad", 2);
        queue.put("free");
        for (int second = 0; second < 600; second++) {
            queue.runFor(1);
            assertThat(suspect(queue).id()).startsWith("bad");
        }
    }

    @Test
    void otherCausesNameNone() {
        SimulatedQueue queue = ordered();
        poison = PAGE;
        queue.put("bad");
        queue.settle();
        for (Throwable cause : new Throwable[] {KNOWN, UNKNOWN, SimulatedQueue.ROLLBACK_ONLY}) {
            poison = cause;
            queue.runFor(61);
            assertThat(suspect(queue)).isEqualTo(SuspectMessage.NONE);
        }
    }
}
