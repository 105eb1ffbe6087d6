// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** With BOTHRESH(3) and maximumRetries=5, waiting sessions can take a message twice before the mover gets it. */
class OverdueMoveTest {

    private static Verdict afterFailure(int maximumRetries, int count, boolean putBack) {
        return Examples.counting(3, maximumRetries)
                .afterFailure(new PoisonPolicy.Failure(count, Blame.MESSAGE, putBack, Duration.ZERO), Evidence.NONE);
    }

    @Test
    void deliveriesPastTheThresholdOfAMessageThatWasPutBackDoNotStopThePort() {
        assertThat(afterFailure(5, 5, true)).isInstanceOf(Verdict.Move.class);
    }

    @Test
    void aTieStillStopsItAndSoDoesAThresholdThatTheClientHasNotApplied() {
        assertThat(afterFailure(3, 3, true)).isEqualTo(Verdict.STOP);
        assertThat(afterFailure(5, 5, false)).isEqualTo(Verdict.STOP);
    }
}
