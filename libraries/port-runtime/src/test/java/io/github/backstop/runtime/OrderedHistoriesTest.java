// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.OrderedHistory.Harm;
import io.github.backstop.runtime.OrderedHistory.Trouble;
import io.github.backstop.runtime.support.QuietPortLog;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the early move of broken bodies gains for good messages, and that it costs them nothing. */
@Tag("adapter")
@ExtendWith(QuietPortLog.class)
class OrderedHistoriesTest {

    private static final int HISTORIES = 100;

    @ParameterizedTest
    @CsvSource({"1, 10", "3, 20"})
    void aGoodMessageWaitsOnlySecondsBehindBrokenOnes(int broken, int seconds) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            assertThat(new OrderedHistory(seed).longestWaitBehind(broken)).as("seed %d", seed)
                    .isLessThanOrEqualTo(Duration.ofSeconds(seconds));
        }
    }

    /** The limits are the counts of 0.14.0, which moved nothing before retryFor. */
    @ParameterizedTest
    @CsvSource({"OUTAGE, 0", "ERROR_PAGE_NOW_AND_THEN, 1", "ERROR_PAGE_FOR_30_PERCENT, 9", "SERVICE_ECHOES_A_FIELD, 1",
        "RELEASE_MISREADS_ALL, 0", "SETTING_MISREADS_ALL, 0", "RELEASE_MISREADS_30_PERCENT, 14",
        "RELEASE_MISREADS_2_PERCENT, 10"})
    void otherFaultsMoveAndOvertakeNoMoreGoodMessages(Trouble trouble, int moved) {
        Harm harm = IntStream.range(0, HISTORIES).mapToObj(seed -> new OrderedHistory(seed).harmOf(trouble))
                .reduce(Harm::plus).orElseThrow();

        assertThat(harm.moved()).isLessThanOrEqualTo(moved);
        assertThat(harm.overtaken()).isZero();
    }
}
