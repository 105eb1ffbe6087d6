// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.RedeliveryDelay;
import io.github.backstop.runtime.retry.MarkedQueue.Removal;
import io.github.backstop.runtime.retry.MessageChooser.AnyNew;
import io.github.backstop.runtime.retry.MessageChooser.Next;
import io.github.backstop.runtime.retry.MessageChooser.Nothing;
import io.github.backstop.runtime.retry.MessageChooser.Picked;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single decisions of a consumer with two sessions and a delay of 100 ms. */
class MessageChooserTest {

    private static final Next<Found> NOTHING = new Nothing<>(Duration.ZERO);
    private static final Next<Found> ANY_NEW = new AnyNew<>();

    private long now = 1_000_000;
    private final FailureRecord record = Examples.timedRecord(() -> now);
    private final ScriptedQueue queue = new ScriptedQueue();
    private final MessageChooser<Found, RuntimeException> chooser = new MessageChooser<>(queue,
            new MessageChooser.Parts("Q1", record, new RetryBudget(record, 2, () -> now, id -> false),
                    new RedeliveryDelay(Duration.ofMillis(100), 1, Duration.ofMillis(100), 0), () -> now, () -> 0));

    private Picked<Found> assertPicks(String id) {
        Picked<Found> picked = (Picked<Found>) chooser.next();
        assertThat(picked.message().id()).isEqualTo(id);
        return picked;
    }

    private void assertNothing() {
        assertThat(chooser.next()).isEqualTo(NOTHING);
    }

    private void pass(String id, int backoutCount) {
        queue.show(id, backoutCount);
        assertNothing();
    }

    private void passMany(int from, int to) {
        IntStream.range(from, to).forEach(number -> pass("m" + number, 1));
    }

    /** Each has failed after 30 seconds, and its delay is over. */
    private void due(String... ids) {
        for (String id : ids) {
            Examples.fail(record, id, 1, 30_000);
            pass(id, 1);
        }
        now += 100;
    }

    @Test
    void aPutBackUsesTheBudgetAsARetryDoes() {
        record.judgeBy(Examples.timing(2));
        queue.putBack = Removal.DONE;
        due("a", "b");

        IntStream.range(0, 5).forEach(look -> assertNothing());
        assertThat(queue.putBacks).containsExactly("a");

        now += 30_000;
        IntStream.range(0, 5).forEach(look -> assertNothing());
        assertThat(queue.putBacks).containsExactly("a", "b");
    }

    @Test
    void aMessageWhosePutBackIsRefusedWaitsAgain() {
        record.judgeBy(Examples.timing(2));
        queue.putBack = Removal.REFUSED;
        due("a");
        assertNothing();
        assertThat(chooser.holdsId("a")).isTrue();
    }

    @Test
    void aRetryThatFindsItsMessageGoneTakesItOffTheList() {
        due("a");
        queue.byId.clear();
        assertThat(record.states().waiting()).hasSize(1);

        assertNothing();

        assertThat(record.states().waiting()).isEmpty();
    }

    @Test
    void aMessageThatHasFailedElsewhereMeanwhileWaitsAgain() {
        due("a");
        queue.show("a", 2);
        assertNothing();
        now += 100;
        assertThat(assertPicks("a").justMarked()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, b, new", "1, new, b"})
    void aNewMessageFollowsARetryThatHasFailed(int backouts, String second, String third) {
        due("a", "b");
        queue.show("new", 0);
        assertPicks("a");
        queue.backouts += backouts;
        assertPicks(second);
        queue.backouts += backouts;
        assertPicks(third);
    }

    @Test
    void aBacklogNeedsNoMarksButDoesNotHoldUpARetry() {
        due("a");
        queue.backlog = true;
        assertPicks("a");
        assertThat(chooser.next()).isEqualTo(ANY_NEW);
    }

    @Test
    void beyondThirtyTwoDelayedMessagesGetPrivateMarksAndASessionLooksBehindThem() {
        passMany(0, 33);
        assertThat(queue.markedPrivately).containsExactly("m32");
        passMany(33, 64);
        assertThat(chooser.next()).isEqualTo(ANY_NEW);

        queue.backouts++;
        passMany(64, 67);
        assertThat(chooser.next()).as("after a failure").isEqualTo(ANY_NEW);
        passMany(67, 98);
        assertNothing(); // the end of the queue
        passMany(98, 110);
    }

    @Test
    void sessionsThatOvertakeTheBrowserGoOnByThemselves() {
        chooser.passedOver(true);
        assertThat(chooser.next()).isEqualTo(ANY_NEW);
    }

    @Test
    void marksThatEndFasterThanTheyAreRenewedBecomePrivate() {
        IntStream.range(0, 20).forEach(renewal -> pass("a", 1));
        queue.show("new", 0);
        assertThat(assertPicks("new").justMarked()).isTrue();
        IntStream.range(0, 32).forEach(renewal -> pass("a", 1));
        assertThat(queue.lastWait).hasMillis(100);
        pass("a", 1);
        assertThat(queue.lastWait).isZero();
        IntStream.range(0, 32).forEach(renewal -> pass("a", 1));
        assertThat(queue.markedPrivately).containsExactly("a");
    }

    @Test
    void aMarkThatEndsBeforeTheGetGivesTheMessageToNoSecondSession() {
        queue.show("a", 0);
        Picked<Found> picked = assertPicks("a");
        chooser.begun(picked);
        assertThat(chooser.isIdle()).isFalse();
        assertThat(chooser.holdsId("a")).isTrue();
        assertThat(chooser.holdsId("b")).isFalse();

        pass("a", 0);

        chooser.asked(picked, false);
        now += 1000;
        assertPicks("a");
    }

    @Test
    void aMessageThatAGetHasLeftIsLookedUpAgain() {
        queue.show("a", 0);
        chooser.asked(assertPicks("a"), true);
        chooser.asked(assertPicks("a"), false);
        assertNothing();
    }

    @Test
    void onAnOrderedPortAMessageThatGotNoThreadKeepsItsTurn() {
        record.judgeBy(Examples.policy(0, "retryFor=300 keepOrder=true"));
        queue.show("a", 1);
        queue.show("b", 0);
        Picked<Found> picked = assertPicks("a");
        chooser.begun(picked);
        chooser.finished(picked);

        assertThat(chooser.isIdle()).isTrue();
        assertThat(chooser.next()).isEqualTo(new Nothing<>(Duration.ofSeconds(1)));
        now += 1000;
        assertPicks("a");
        assertThat(record.states().hasId("a")).as("inherited").isFalse();
    }

    @Test
    void aMessageThatIsToBeMovedWaitsOnlyIfTheMoveIsRefused() {
        queue.move = Removal.DONE;
        pass("moved", 1);
        queue.move = Removal.REFUSED;
        pass("refused", 1);
        queue.move = Removal.NEEDS_SESSION;
        queue.show("selected", 1);
        assertPicks("selected");
        now += 1000;
        assertPicks("refused");
        assertNothing();
    }

    @Test
    void aMessageWaitsBehindOneThatItsGetWouldTakeUnlessThatHasASession() {
        due("running");
        Picked<Found> running = assertPicks("running");
        chooser.begun(running);
        queue.show("a", 0);
        Picked<Found> picked = assertPicks("a");

        assertThat(chooser.waitsBehind(picked, running.message())).isFalse();
        assertThat(chooser.waitsBehind(picked, new Found("other", "other", 1))).isTrue();
        assertThat(chooser.holdsId("a")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, true, 1", "0, false, 0"})
    void aFailedMessageIsFoundUnderAnotherServersMark(int backoutCount, boolean held, int listed) {
        Examples.fail(record, "a", 1, 30_000);
        Examples.fail(record, "gone", 1, 30_000);
        queue.show("a", backoutCount);
        queue.unmarked.clear();
        now += 2000;

        assertNothing();

        assertThat(chooser.holdsId("a")).isEqualTo(held);
        assertThat(record.states().waiting()).hasSize(listed);
    }

    @Test
    void anOperatorsRetryEndsTheDelayOnce() {
        pass("a", 1);
        record.states().hurry("a");
        assertPicks("a");
        assertThat(record.states().hurried()).isEmpty();
    }
}
