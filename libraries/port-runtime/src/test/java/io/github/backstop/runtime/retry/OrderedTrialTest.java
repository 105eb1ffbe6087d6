// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.fail;
import static io.github.backstop.runtime.retry.Examples.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which later message an ordered port tries, and when. */
class OrderedTrialTest {

    private long now;
    private final FailureRecord record = Examples.timedRecord(() -> now);
    private final OrderedTrial trial = new OrderedTrial(
            new Trial.Plan(1, suspect("m0", Blame.UNKNOWN), 1, record.policy()), record, Object::new);

    /** The time of so many messages is up, and each has failed five times. */
    private void overdue(int count) {
        IntStream.range(0, count).forEach(number -> fail(record, "m" + number, 4, 0));
        now += 300_000;
        IntStream.range(0, count).forEach(number -> fail(record, "m" + number, 5, 0));
    }

    @ParameterizedTest
    @CsvSource({"70, true", "71, false"})
    void behindALongRunMessagesAreLeftOutByTheirCount(int run, boolean triesStranger) {
        overdue(run);
        Choice next = trial.others("m0", 0).get(0);
        assertThat(next.matches("m0", 5)).isFalse();
        assertThat(next.matches("m0", 4)).isTrue();
        assertThat(next.matches("stranger", 5)).isEqualTo(triesStranger);
    }

    @Test
    void oneThatStillHasTimeIsThenAskedForByItsId() {
        overdue(71);
        fail(record, "often", 6, 0);
        fail(record, "once", 1, 0);
        assertThat(trial.others("m0", 0)).hasSize(3).startsWith(Choice.withId("often", 7));
    }

    @ParameterizedTest
    @CsvSource({"1, ALONE", "5, ALONE", "6, STILL_FAILING"})
    void anIdenticalMessageIsNoOtherButTheExcludedSuspectProvesNothing(int delivery, Trial.Result result) {
        overdue(1);
        assertThat(trial.blamesWithoutMessage()).isFalse();
        trial.failed(suspect("m0", Blame.UNKNOWN));
        trial.next("queue", (after, most) -> List.of());
        assertThat(trial.blamesWithoutMessage()).isTrue();

        trial.failed(fail(record, "m0", delivery, 0).last());

        assertThat(trial.result()).isEqualTo(result);
    }

    @Test
    void theWaitForTheNextTrialDoublesUpToRetryFor() {
        overdue(1);
        for (long wait : List.of(37_500L, 75_000L, 150_000L, 300_000L, 300_000L)) {
            trial.otherStays(suspect("later", Blame.UNKNOWN));
            now += wait - 1;
            assertThat(trial.passesFirst()).isFalse();
            now++;
            assertThat(trial.passesFirst()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"4, ALONE", "5, STILL_FAILING"})
    void withoutALaterMessageFiveFailingOnesAreAnOutage(int failing, Trial.Result result) {
        overdue(failing);
        assertThat(trial.withoutOther()).isEqualTo(result);
    }
}
