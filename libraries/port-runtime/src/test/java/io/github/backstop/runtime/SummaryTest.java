// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.explain.Explanation;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.explain.Warning;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
    private static Explanation explain(String values) {
        return Explanation.of(Situation.of(Stream.of(("BOQNAME=BOQ " + values).split(" "))
                .map(pair -> pair.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retryFor=60 keepOrder=false                     | In an outage the port pauses and moves nothing.
            retryFor=60                                     | In an outage the port waits and moves nothing.
            maximumRetries=3 outageDetection=true           | In an outage the port pauses and moves nothing.
            maximumRetries=2 BOTHRESH=4 halfOpenAfter=5     | is moved to BOQ after 4 deliveries.
            maximumRetries=2 halfOpenAfter=5                | again after 5 seconds (halfOpenAfter). The message stays
            maximumRetries=3 BOTHRESH=3 maximumSessions=5   | is moved to BOQ at once or at the next start.
            maximumRetries=2 BOTHRESH=3 maximumSessions=5   | or is moved to BOQ if other sessions take it to 3
            """)
    void namesWhatElseCanHappen(String values, String part) {
        assertThat(explain(values).outcome()).contains(part);
    }

    @Test
    void aSubscriberWithBothreshIsNotPromisedThatAnOutageMovesNothing() {
        assertThat(explain("subscription=DURABLE profile=production BOTHRESH=3").outcome())
                .endsWith("whether that is over count towards any BOTHRESH.");
    }

    /** The real port says whether it opens again once the message has reached the threshold. */
    @Test
    void promisesAMoveExactlyIfThePortTriesOftenEnough() {
        for (String limit : List.of("maximumRetries=2 maxSequentialDeliveryFailures=-1",
                "maximumRetries=-1 maxSequentialDeliveryFailures=1")) {
            for (int attempts : List.of(-1, 1, 2, 3)) {
                String values = limit + " halfOpenAfter=5 halfOpenAttempts=" + attempts;
                PortFixture fixture = new PortFixture(values.split("[ =]")).open();
                int count = fixture.deliverPoison(0, 100);
                for (int threshold = count; threshold < 7; threshold++) {
                    fixture.work.runAll();
                    fixture.time.advance(Duration.ofSeconds(5));
                    fixture.work.runAll();
                    boolean tries = fixture.deliver(PortFixture.POISON, ++count, DeliveryOutcome.ROLLED_BACK, null);

                    assertThat(explain(values + " BOTHRESH=" + threshold).outcome()).as(values)
                            .contains(tries ? "is moved to BOQ after " + threshold + " deliveries" : "stays on");
                }
            }
        }
    }

    @Test
    void whoeverHasGivenUpTheOrderIsNotToldToUseOneSession() {
        assertThat(explain("retryFor=60 keepOrder=false maximumSessions=2").warnings()).extracting(Warning::kind)
                .doesNotContain(Warning.Kind.SEVERAL_SESSIONS);
    }
}
