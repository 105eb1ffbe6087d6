// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.counting;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.port.verdict.Verdict;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits at which a port without retryFor asks for evidence. */
class PoisonPolicyTest {

    @ParameterizedTest
    @CsvSource({
        // threshold, maximumRetries, count, put back, suspects, others running
        "3, -1, 1, false, 1, false, deliver",
        "3, -1, 2, false, 1, false, put back",
        "3, -1, 3, false, 1, false, put back",
        "3, -1, 3, true,  1, false, move",
        "3, -1, 3, true,  2, true,  move",
        "3, -1, 3, true,  2, false, check",
        "3, -1, 1, false, 2, false, deliver",
        "3, -1, 1, false, 4, false, deliver",
        "3, -1, 1, false, 5, false, check",
        "0, 2,  1, false, 1, false, deliver",
        "0, 2,  2, false, 1, false, check",
        "0, -1, 4, false, 1, false, deliver",
        "0, -1, 5, false, 1, false, check",
        "9, -1, 5, false, 1, false, put back",
        "9, -1, 6, true,  1, false, deliver"})
    void anUnknownCause(int threshold, int maximumRetries, int count, boolean putBack, int suspects,
            boolean othersRunning, String expected) {
        Verdict verdict = counting(threshold, maximumRetries).afterFailure(
                new PoisonPolicy.Failure(count, Blame.UNKNOWN, putBack, Duration.ZERO),
                new Evidence(false, false, false, false, 0, suspects, 0, Duration.ZERO, 0, othersRunning));
        assertThat(verdict).isEqualTo(Map.of("deliver", Verdict.DELIVER, "put back", Verdict.PUT_BACK,
                "move", new Verdict.Move(threshold, ""), "check", new Verdict.Pause(true)).get(expected));
    }

    @Test
    void aMoveGoesToItsOwnQueueOrElseToTheUsualOne() {
        RequeueRule usual = new RequeueRule(3, "BOQ");
        assertThat(new Verdict.Move(1, "").rule(usual)).isEqualTo(new RequeueRule(1, "BOQ"));
        assertThat(new Verdict.Move(1, "REJECTED").rule(usual)).isEqualTo(new RequeueRule(1, "REJECTED"));
    }
}
