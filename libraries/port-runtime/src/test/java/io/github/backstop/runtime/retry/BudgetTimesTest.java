// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.fail;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact times of a {@link RetryBudget} for two sessions. */
class BudgetTimesTest {

    private long now = 1_000_000;
    private final FailureRecord record = Examples.timedRecord(() -> now);
    private final RetryBudget budget = new RetryBudget(record, 2, () -> now, id -> false);

    private void assertNextRetryAfter(long millis) {
        now += millis - 1;
        assertThat(budget.allowsRetry(true)).isFalse();
        now++;
        assertThat(budget.allowsRetry(true)).isTrue();
    }

    private void retryTakes(long after) {
        budget.begun("delivery", "a");
        now += after;
        budget.ended("delivery");
    }

    @Test
    void twoSessionsEarnARetryInTwiceItsTime() {
        retryTakes(100);
        assertNextRetryAfter(200);
    }

    @Test
    void aRetryOfTenMinutesFreesItsSessionAndCostsNothing() {
        budget.begun("hung", "a");
        assertNextRetryAfter(600_000);
        retryTakes(600_000);
        assertThat(budget.allowsRetry(true)).isTrue();
    }

    @Test
    void aMessageThatWasPutBackIsTakenToFailAsSlowlyAsBefore() {
        fail(record, "known", 1, 100);
        record.deliveryFailed(false, 10);
        budget.putBack("known");
        now += 100;
        assertThat(budget.waitMillis(true)).isZero();
        assertNextRetryAfter(200);
        budget.putBack("unknown");
        assertNextRetryAfter(30);
    }

    @Test
    void onlyAFailedRetryBringsTheCapBack() {
        budget.begun("delivery", "a");
        record.retrySucceeded();
        record.deliveryFailed(false, 1);
        assertThat(budget.allowsRetry(true)).isTrue();
        record.deliveryFailed(true, 1);
        assertThat(budget.allowsRetry(true)).isFalse();
    }

    @Test
    void theConsumerLooksLessOftenTheLongerARetryRuns() {
        budget.begun("delivery", "a");
        assertThat(budget.waitMillis(true)).isEqualTo(5);
        now += 70;
        assertThat(budget.waitMillis(true)).isEqualTo(70);
    }

    @Test
    void aSuccessLiftsTheCapOnlyForQuickMessages() {
        fail(record, "quick", 1, 999);
        fail(record, "slow", 1, 1000);
        record.retrySucceeded();
        budget.begun("first", "quick");
        assertThat(budget.allowsRetry(false)).isTrue();
        budget.begun("second", "slow");
        assertThat(budget.allowsRetry(false)).isFalse();
        assertThat(budget.allowsRetry(true)).isTrue();
    }

    @Test
    void successfulRetriesAreChargedTooButMayCatchUpASecond() {
        record.retrySucceeded();
        retryTakes(700);
        assertNextRetryAfter(400);
    }

    @Test
    void quickRetriesGetAsMuchTimeAsTheLastSlowOne() {
        retryTakes(5000);
        retryTakes(1000);
        fail(record, "a", 1, 0);
        retryTakes(999);
        assertThat(budget.prefersQuick()).isTrue();
        retryTakes(0);
        assertThat(budget.prefersQuick()).isFalse();
    }

    @Test
    void fewerFailuresGoFirstAndAnotherServersRetriesLast() {
        List.of(1, 2, 3, 9).forEach(count -> fail(record, "failed " + count, count, 10));
        List.of(9, 9).forEach(count -> record.states().inherit(Examples.key("inherited"), count));
        List.of(1, 2).forEach(count -> record.states().inherit(Examples.key("elsewhere"), count));

        assertThat(List.of("failed 1", "failed 2", "inherited", "failed 3", "failed 9", "elsewhere"))
                .map(budget::handicapMillis).containsExactly(0L, 100_000L, 100_000L, 200_000L, 200_000L, 300_000L);
        assertThat(budget.isQuick("inherited")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10, 60", "1000, 100", "5000, 200"})
    void aWaitCountsForAMinuteOrAHundredFailures(long failureMillis, int countedSeconds) {
        fail(record, "waiting", 1, failureMillis);
        retryTakes(200_000);
        assertThat(budget.allowsRetry(true)).isFalse();
        budget.waitEnded("waiting", now - 200_000);
        assertThat(fail(record, "waiting", 2, failureMillis).failedFor()).hasSeconds(countedSeconds);
    }
}
