// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.counting;
import static io.github.backstop.runtime.retry.Examples.key;
import static io.github.backstop.runtime.retry.Examples.suspect;
import static io.github.backstop.runtime.retry.Examples.timing;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which messages one attempt of a pause asks for, and what it concludes. The message "s" began the pause. */
class TrialTest {

    private static final Choice FRESH = Choice.fresh(Set.of("s"));
    private static final Choice HEAD = Choice.fresh(Set.of());

    private final FailureRecord record = new FailureRecord();
    private List<String> queue = List.of("s", "a", "b", "c", "d", "e", "f", "g", "h");
    private Suspect first = suspect("s", Blame.UNKNOWN);

    private Trial trial(int attempt, boolean keepsOrder, PoisonPolicy policy) {
        record.states().record(first.message(), count -> count);
        Trial.Plan plan = new Trial.Plan(attempt, first, 1, policy);
        return policy.mode().isTimed() ? new FlowTrial(plan, record, () -> "entered")
                : new CountingTrial(plan, keepsOrder, record, () -> "entered");
    }

    private List<Choice> next(Trial trial) {
        return trial.next("Q", this::browse).orElseThrow();
    }

    private List<Found> browse(Optional<Found> from, int most) {
        return IntStream.range(from.map(found -> Integer.parseInt(found.token())).orElse(0), queue.size()).limit(most)
                .mapToObj(place -> new Found(String.valueOf(place), queue.get(place),
                        backoutCount(queue.get(place)))).toList();
    }

    /** A message that the port knows has been backed out at least once. */
    private int backoutCount(String id) {
        return record.states().hasId(id) ? Math.max(1, record.states().tries(id)) : 0;
    }

    private String failNext(Trial trial) {
        String id = next(trial).get(0).id().orElseThrow();
        trial.failed(id.equals("s") ? first : suspect(id, Blame.UNKNOWN));
        return id;
    }

    @ParameterizedTest
    @CsvSource({"1, h b e", "2, h g b", "3, h e a"})
    void eachAttemptTriesTheLastMessageAndTwoAtOtherPlaces(int attempt, String ids) {
        Trial trial = trial(attempt, false, counting(0, -1));
        assertThat(failNext(trial)).isEqualTo("s");
        assertThat(String.join(" ", failNext(trial), failNext(trial), failNext(trial))).isEqualTo(ids);
        assertThat(trial.isDone()).isTrue();
        assertThat(trial.result()).isEqualTo(Trial.Result.STILL_FAILING);
    }

    @Test
    void theSuspectIsNotItsOwnWitness() {
        queue = List.of("s");
        assertThat(next(trial(0, false, counting(3, -1)))).containsExactly(Choice.except(Set.of("s"), 3));
        queue = List.of("s", "s");
        assertThat(next(trial(0, false, counting(3, -1))))
                .containsExactly(Choice.fresh(Set.of()), Choice.withId("s", 1), Choice.except(Set.of("s"), 3));
    }

    @Test
    void aLastMessageWithTheSuspectsIdHidesNoOtherThatWasBackedOut() {
        queue = List.of("s", "a", "s");
        record.states().record(key("a"), count -> count);
        assertThat(next(trial(0, false, counting(0, -1)))).anyMatch(choice -> choice.matches("a", 1));
    }

    @Test
    void aFreshMessageComesBeforeOneThatHasFailedUnlessPutBacksHideTheDifference() {
        queue = List.of("s", "a");
        record.states().record(key("a"), count -> count);
        assertThat(next(trial(0, false, counting(0, -1)))).startsWith(FRESH, Choice.withId("a", 2));
        assertThat(next(trial(0, false, counting(3, -1)))).startsWith(Choice.withId("a", 2), FRESH);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "3, 2"})
    void whilePutBacksAreRefusedMessagesAreKeptFromTheirLastDelivery(int threshold, int below) {
        assertThat(next(trial(1, false, counting(threshold, -1)))).startsWith(Choice.withId("s", threshold));
        record.putBacks().owe(key("s"), PutBacks.Reason.OUTAGE, false);
        record.putBacks().update(record.putBacks().debts().get(0).refused("MQRC_Q_FULL", 0));
        assertThat(next(trial(1, false, counting(threshold, -1)))).startsWith(Choice.withId("s", below));
    }

    @Test
    void stepsThatEndUndecidedAreRepeatedOnlySoOften() {
        Trial trial = trial(1, false, counting(0, -1));
        assertThat(Stream.generate(() -> trial.next("Q", this::browse)).limit(100)
                .takeWhile(Optional::isPresent)).hasSize(16);
    }

    @Test
    void onlyItsOwnDeliveryCounts() {
        Trial trial = trial(1, false, counting(0, -1));
        trial.deliverOnThisThread();
        assertThat(Stream.of("entered", "another").map(trial::isFor)).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN, 1", "ENVIRONMENT, 3"})
    void aKnownCauseMustFailSeveralTimesAfterASuccessToBePoison(Blame hint, int rounds) {
        first = suspect("s", hint);
        Trial trial = trial(0, false, counting(0, -1));
        for (int round = 0; round < rounds; round++) {
            assertThat(trial.isDone()).isFalse();
            next(trial);
            trial.succeeded();
            assertThat(failNext(trial)).isEqualTo("s");
        }
        assertThat(trial.result()).isEqualTo(Trial.Result.POISON);
        assertThat(trial.ahead()).isEqualTo(9);
        assertThat(record.places).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, false", "4, true", "5, false", "8, true"})
    void anOrderedPortRarelyPassesItsFirstMessage(int attempt, boolean passes) {
        Trial trial = trial(attempt, true, counting(0, -1));
        trial.failed(first);
        assertThat(trial.isDone()).isEqualTo(!passes);
    }

    @Test
    void anOrderedPortCountsTheMessagesThatFailedAsAhead() {
        Trial trial = trial(0, true, counting(0, -1));
        trial.succeeded();
        assertThat(trial.ahead()).isEqualTo(2);
    }

    @Test
    void aSelectorThatReturnsTheExcludedSuspectProvesNothing() {
        Trial trial = trial(0, false, counting(0, -1));
        trial.failed(first);
        assertThat(trial.result()).isEqualTo(Trial.Result.STILL_FAILING);
    }

    @Test
    void aQueueThatRunsOutAfterAnotherFailureIsStillFailing() {
        Trial trial = trial(0, false, counting(0, -1));
        failNext(trial);
        trial.noMessage();
        assertThat(trial.isDone()).isTrue();
        assertThat(trial.result()).isEqualTo(Trial.Result.STILL_FAILING);
    }

    @Test
    void aMessageWithAFaultOfItsOwnIsNoEvidence() {
        Trial atFirst = trial(1, true, counting(0, -1));
        atFirst.failedByItself();
        assertThat(atFirst.result()).isEqualTo(Trial.Result.NO_EVIDENCE);
        Trial atOther = trial(0, true, counting(0, -1));
        atOther.failedByItself();
        assertThat(atOther.isDone()).isTrue();
        assertThat(atOther.result()).isEqualTo(Trial.Result.STILL_FAILING);
    }

    @Test
    void aPortWithFlowBeginsWithTheNewestMessageThatHasNotFailed() {
        queue = IntStream.range(0, 200).mapToObj(number -> "m" + number).toList();
        Examples.fail(record, "m199", 1, 0);
        Trial trial = trial(0, false, timing(0));
        assertThat(failNext(trial)).isEqualTo("m198");
    }

    /** Without a sweep, three other messages end an attempt. */
    @ParameterizedTest
    @CsvSource({"UNKNOWN, 1, 0, 0, 103", "MESSAGE, 1, 0, 0, 103", "UNKNOWN, 1, 0, 1000, 8", "UNKNOWN, 1, 0, 30000, 3",
        "ENVIRONMENT, 1, 0, 0, 3", "UNKNOWN, 2, 0, 0, 3", "UNKNOWN, 1, 3, 0, 3"})
    void itGoesOnThroughFirstDeliveriesOfAnUnknownCause(Blame hint, int number, int threshold, long millis, int tried) {
        Trial trial = trial(0, false, timing(threshold));
        record.deliveryFailed(false, millis);

        int failed = 0;
        while (trial.next("Q", this::browse).isPresent()) {
            failed++;
            trial.failed(new Suspect(key("m" + failed), hint, "shop.Failure", number, 1,
                    Examples.NOON.plusMillis(failed * millis)));
        }

        assertThat(failed).isEqualTo(tried);
    }

    @Test
    void aSweepTakesTheNewestThatWereNeverTriedAndThenTheHead() {
        queue = List.of("s", "a", "b");
        Trial trial = trial(0, false, timing(0));

        for (String id : List.of("b", "a")) {
            assertThat(failNext(trial)).isEqualTo(id);
            Examples.fail(record, id, 1, 0);
        }

        assertThat(next(trial)).startsWith(HEAD);
    }

    @Test
    void inAKnownOutageItTriesTheNewestTheHeadAndOneOfTheSample() {
        Trial trial = trial(0, false, timing(0));

        for (Choice expected : List.of(Choice.withId("h", 1), HEAD, Choice.withId("f", 0))) {
            assertThat(next(trial)).startsWith(expected);
            trial.failed(suspect("other", Blame.ENVIRONMENT));
        }
    }

    @Test
    void theNextAttemptReadsOnAndBeginsAgainAtTheEnd() {
        queue = IntStream.range(0, 200).mapToObj(number -> "m" + number).toList();
        queue.subList(170, 200).forEach(newest -> Examples.fail(record, newest, 1, 0));
        assertThat(afterTheNewest()).startsWith(Choice.withId("m98", 0));
        assertThat(afterTheNewest()).startsWith(Choice.withId("m169", 0));
        assertThat(record.places.get("Q").ahead()).isEqualTo(198);
        assertThat(afterTheNewest()).startsWith(FRESH, Choice.withId("m199", 2));
        assertThat(afterTheNewest()).startsWith(Choice.withId("m98", 0));
    }

    private List<Choice> afterTheNewest() {
        return next(trial(0, false, timing(0))).stream().dropWhile(choice -> !choice.equals(HEAD)).skip(1)
                .toList();
    }

    @Test
    void inheritedMessagesComeAfterNewOnesAndBeforeThoseThatHaveFailedHere() {
        queue = List.of("s", "new", "inherited", "once", "twice");
        record.states().inherit(key("inherited"), 1);
        Stream.of("once", "twice", "twice").forEach(id -> Examples.fail(record, id, 1, 0));
        assertThat(next(trial(0, false, timing(0)))).startsWith(Choice.withId("new", 1),
                Choice.withId("inherited", 2), Choice.withId("once", 2), Choice.withId("twice", 3));
    }

    @Test
    void aPutBackDoesNotMakeAFailedMessageLookNew() {
        List<Found> read = Stream.of("once", "twice", "s").map(id -> new Found(id, id, 0)).toList();
        Stream.of("once", "twice", "twice").forEach(id -> Examples.fail(record, id, 1, 0));
        assertThat(trial(0, false, timing(3)).next("Q", (from, most) -> read).orElseThrow())
                .startsWith(Choice.withId("once", 1), Choice.withId("twice", 1))
                .doesNotContain(Choice.withId("s", 1));
    }

    @Test
    void theSampleTakesAnInheritedMessageForUntried() {
        queue = List.of("s", "inherited", "once");
        record.states().inherit(key("inherited"), 1);
        Examples.fail(record, "once", 1, 0);
        assertThat(next(trial(0, false, timing(0))).subList(2, 5))
                .containsExactly(HEAD, FRESH, Choice.withId("inherited", 2));
    }
}
