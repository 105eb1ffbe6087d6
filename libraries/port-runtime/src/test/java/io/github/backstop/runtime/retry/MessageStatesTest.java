// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.fail;
import static io.github.backstop.runtime.retry.Examples.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On what evidence an entry ends. */
class MessageStatesTest {

    private long now = 1_000_000;
    private final FailureRecord record = Examples.timedRecord(() -> now);
    private final MessageStates states = record.states();
    private final PresenceCheck presence = new PresenceCheck(record, "Q1", () -> now);

    /** Returns the seconds at which the consumer has looked for a message. */
    private List<Integer> looks(int seconds, boolean held, boolean found) {
        List<Integer> looks = new ArrayList<>();
        IntStream.rangeClosed(1, seconds).forEach(second -> {
            now += 1000;
            presence.runIfDue(id -> held, id -> {
                looks.add(second);
                if (found) {
                    presence.seen(key(id), 1);
                }
                return found;
            });
        });
        return looks;
    }

    @ParameterizedTest
    @CsvSource({"0, false, 2, 10", "4000, false, 2, 42", "0, true, 30, 38"})
    void fiveMissesEndIt(long slowestMillis, boolean held, int first, int last) {
        fail(record, "a", 1, slowestMillis);
        assertThat(looks(200, held, false)).hasSize(5).startsWith(first).endsWith(last);
        assertThat(states.hasId("a")).isFalse();
    }

    @Test
    void aSightingWipesOutTheMisses() {
        fail(record, "a", 1, 0);
        looks(8, false, false);
        assertThat(states.waiting()).isEmpty();
        looks(2, false, true);
        assertThat(states.waiting()).hasSize(1);
        assertThat(looks(20, false, false)).hasSize(5);
    }

    @Test
    void nobodyLooksForAMessageInTheBeanOrOnAnotherQueue() {
        fail(record, "delivered", 1, 0);
        record.delivering(key("delivered"), 1);
        fail(record, "elsewhere", 1, 0);
        states.seen("Q2", key("elsewhere"), 1, true);
        assertThat(looks(20, false, false)).isEmpty();
    }

    @Test
    void atMostTwentyAreLookedForInASecond() {
        IntStream.range(0, 30).forEach(number -> fail(record, "m" + number, 1, 0));
        assertThat(looks(3, false, false)).hasSize(20).containsOnly(3);
        now--;
        assertThat(looks(1, false, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 8, 8, 1", "0, 8, 7, 0", "0, 300, 255, 1", "9, 8, 0, 1"})
    void aCountThatHasFallenEndsItUnlessAPutBackMayBeTheReason(int threshold, int before, int after, int tries) {
        record.judgeBy(Examples.timing(threshold));
        fail(record, "a", before, 0);
        presence.seen(key("a"), after);
        assertThat(states.tries("a")).isEqualTo(tries);
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "3, 0"})
    void aSecondTimeTheCountMustFallBelowHalf(int count, int tries) {
        fail(record, "a", 8, 0);
        record.delivering(key("a"), 0);
        fail(record, "a", 8, 0);
        record.delivering(key("a"), count);
        assertThat(states.tries("a")).isEqualTo(tries);
    }

    @ParameterizedTest
    @CsvSource({"300, 7, false, 1", "299, 7, false, 7", "300, 6, false, 6", "300, 7, true, 7"})
    void aMessageWhoseTimeRanOutElsewhereGetsTheShortestDelay(int seconds, int count, boolean paused, int failures) {
        fail(record, "a", 5, 0);
        now += seconds * 1000L;
        if (paused) {
            states.stopClocks();
        }
        assertThat(record.failuresForDelay("a", count)).isEqualTo(failures);
    }

    @Test
    void aMessageThatIsToBeMovedIsNotPutBackBelowTheThreshold() {
        record.judgeBy(Examples.timing(3));
        fail(record, "a", 2, 0);
        assertThat(record.needsPutBack("a", 2)).isTrue();
        states.scheduleMove(key("a").text(), 2, record.policy().overdue());
        assertThat(record.needsPutBack("a", 2)).isFalse();
        assertThat(record.needsPutBack("a", 3)).isTrue();
    }

    @Test
    void aPendingMoveIsTiedToTheCountButOutlastsThePortsOwnPutBack() {
        fail(record, "a", 4, 0);
        states.record(key("a"), count -> count.failed(4, 4));
        record.moveNext(key("a"), record.policy().overdue());
        assertThat(record.pendingMove(key("a").text(), 4)).isEmpty();

        states.putBack(key("a"));
        record.delivering(key("a"), 0);
        assertThat(record.pendingMove(key("a").text(), 1)).isPresent();
        assertThat(states.of(key("a")).wasPutBack()).isTrue();
    }

    @Test
    void afterAPauseOnlyCountedTimeShowsThatAMessageKeepsFailing() {
        Duration minute = Duration.ofMinutes(1);
        fail(record, "once", 1, 0);
        fail(record, "twice", 1, 0);
        assertThat(states.failingFor(minute, Examples.NOON.plusSeconds(59))).isZero();
        now += minute.toMillis();
        fail(record, "twice", 2, 0);
        presence.seen(key("once"), 1);
        assertThat(states.failingFor(minute, Examples.NOON.plus(minute))).isEqualTo(2);
        states.stopClocks();
        assertThat(states.failingFor(minute, Examples.NOON.plus(minute))).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"49, 0", "50, 1"})
    void aMessageKeepsFailingOnlyIfItWasStillSeenShortlyBeforeItsTime(int lastSeen, int failing) {
        fail(record, "a", 1, 0);
        now += lastSeen * 1000L;
        presence.seen(key("a"), 1);
        now += (200 - lastSeen) * 1000L;
        assertThat(states.failingFor(Duration.ofMinutes(1), Examples.NOON.plusSeconds(200))).isEqualTo(failing);
    }

    @Test
    void listedAndMissingMessagesShareTheLooks() {
        IntStream.range(0, 4).forEach(number -> fail(record, "missing" + number, 1, 0));
        states.missedAll();
        IntStream.range(0, 4).forEach(number -> fail(record, "listed" + number, 1, 0));
        now += 2000;
        assertThat(states.unseen("Q1", id -> false, 4)).containsExactly("listed0", "listed1", "missing0", "missing1");
    }

    @Test
    void twoMissesEndAnInheritedMessage() {
        states.inherit(key("a"), 1);
        presence.seen(key("a"), 1);
        assertThat(looks(300, false, false)).containsExactly(2, 122);
        assertThat(states.hasId("a")).isFalse();
    }

    @Test
    void afterALongDelayTheSecondFailureCountsAtOnce() {
        Duration delay = Duration.ofMinutes(5);
        fail(record, "a", 1, 0);
        now += delay.toMillis();
        assertThat(states.failingFor(delay.multipliedBy(2), Examples.NOON.plus(delay))).isZero();
        fail(record, "a", 2, 0);
        assertThat(states.failingFor(delay.multipliedBy(2), Examples.NOON.plus(delay))).isOne();
    }

    @Test
    void anOperatorsRetryEndsWithAFailureAMissOrTheEntry() {
        for (String id : List.of("fails", "missed", "ends", "stays")) {
            fail(record, id, 1, 0);
            states.hurry(id);
        }
        states.hurry("unknown");
        fail(record, "fails", 2, 0);
        states.missed("missed");
        states.end(key("ends").text());
        assertThat(states.hurried()).containsExactly("stays");
    }
}
