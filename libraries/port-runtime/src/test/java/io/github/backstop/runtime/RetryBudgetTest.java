// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageVerb;
import io.github.backstop.runtime.retry.RetryBudget;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How many sessions retries may take. {@link FlowTest} measures what that means for the healthy messages. */
class RetryBudgetTest extends RetryForFixture {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int RETRY_SECONDS = 10;
    /** How many new messages of one second each follow such a retry. */
    private static final int NEW_MESSAGES = RETRY_SECONDS * RetryBudget.NEW_PER_RETRY;

    /** Eight messages have failed once, and their retries, which take that long, are due. */
    private SimulatedQueue retrying(int sessions, Duration takes) {
        SimulatedQueue queue = unordered("maximumSessions", "" + sessions);
        outage = UNKNOWN;
        queue.put("good", 8);
        queue.put("free");
        queue.settle();
        ids("good", 8).forEach(id -> queue.slow.put(id, takes));
        queue.runFor(1);
        return queue;
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "5, 2", "6, 3"})
    void retriesHoldHalfOfTheSessionsUntilOneSucceeds(int sessions, int held) {
        SimulatedQueue queue = retrying(sessions, Duration.ofSeconds(30));
        queue.runFor(30);
        assertThat(queue.consumer().running()).isEqualTo(held);
        ids("good", 8).forEach(id -> queue.slow.put(id, Duration.ofSeconds(30)));

        outage = null;
        queue.runFor(30);

        assertThat(queue.consumer().running()).isEqualTo(Math.min(sessions, 8 - held));
    }

    @Test
    void whileNewMessagesWaitARetryIsFollowedByTheirShareOfTheTime() {
        SimulatedQueue queue = retrying(1, Duration.ofSeconds(RETRY_SECONDS));
        queue.put("free", 2 * NEW_MESSAGES);
        ids("free", 2 * NEW_MESSAGES).forEach(id -> queue.slow.put(id, Duration.ofSeconds(1)));
        queue.calls.clear();

        queue.runFor(RETRY_SECONDS + NEW_MESSAGES);

        assertThat(queue.calls).startsWith(ids("free", NEW_MESSAGES).toArray(String[]::new))
                .element(NEW_MESSAGES).isEqualTo("good0");
    }

    @Test
    void retriesThatSucceedLeaveTheNewMessagesTheirShareToo() {
        SimulatedQueue queue = retrying(1, Duration.ofSeconds(RETRY_SECONDS));
        queue.put("free", 2 * NEW_MESSAGES);
        ids("free", 2 * NEW_MESSAGES).forEach(id -> queue.slow.put(id, Duration.ofSeconds(1)));
        queue.calls.clear();
        outage = null;

        queue.runFor(RETRY_SECONDS + NEW_MESSAGES);

        // A retry that succeeds gets one second back.
        assertThat(queue.calls).hasSize(NEW_MESSAGES).endsWith("good1")
                .startsWith(ids("free", NEW_MESSAGES - 1).toArray(String[]::new));
    }

    @Test
    void aQuickFailureIsRetriedAheadOfSlowOnes() {
        SimulatedQueue queue = retrying(1, Duration.ofSeconds(30));
        queue.runFor(8 * 30 - 1);
        ids("good", 8).forEach(id -> queue.slow.put(id, Duration.ofSeconds(30)));
        queue.put("bad");
        queue.calls.clear();

        queue.runFor(31);

        assertThat(String.join(" ", queue.calls)).matches("bad good. bad good.");
    }

    @Test
    void aQuickFailureDoesNotUseUpItsTimeWhileItPaysForASlowOne() {
        SimulatedQueue queue = unordered();
        queue.put("bad");
        queue.settle();
        int slowSeconds = 100;
        int untilNextRetry = slowSeconds * (1 + RetryBudget.NEW_PER_RETRY);
        queue.slow.put("bad", Duration.ofSeconds(slowSeconds));
        queue.runFor(1);
        outage = UNKNOWN;
        queue.put("good");
        queue.put("free", untilNextRetry);
        ids("free", untilNextRetry).forEach(id -> queue.slow.put(id, Duration.ofSeconds(1)));

        queue.runFor(untilNextRetry + 1);

        assertThat(queue.calls).filteredOn("good"::equals).hasSize(2);
        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(failedFor(queue)).hasSeconds(63);
    }

    @Test
    void anOperatorsRetryNeedsNoBudget() {
        SimulatedQueue queue = retrying(2, DAY);

        queue.port().waiting().retryNow("good5");
        queue.settle();

        assertThat(queue.calls).endsWith("good0", "good5");
    }

    @Test
    void aRetryThatHangsDoesNotHoldUpTheOthers() {
        SimulatedQueue queue = retrying(2, DAY);

        queue.consumer().timeOut();
        queue.settle();

        assertThat(queue.calls).endsWith("good0", "good1");
    }

    private SimulatedQueue hanging(int threshold, Duration takes) {
        SimulatedQueue queue = queue(threshold, false, "maximumSessions", "3");
        queue.slow.put("hangs", takes);
        queue.put("hangs");
        queue.settle();
        queue.consumer().timeOut();
        return queue;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5})
    void aMessageThatIsStillInTheBeanIsNotDeliveredAgainAndIsMovedInTheEnd(int threshold) {
        SimulatedQueue queue = hanging(threshold, DAY);

        flow(queue, 299);
        assertThat(queue.backedOut).isEmpty();
        flow(queue, 5);

        assertThat(queue.backedOut).containsExactly("hangs");
        assertThat(queue.calls).containsOnlyOnce("hangs");
        queue.port().messages().perform(MessageVerb.RESEND, MessagePlace.BACKOUT, "hangs", "test");
        queue.settle();
        assertThat(queue.processed).endsWith("hangs");
    }

    @Test
    void itIsRetriedWhenTheBeanHasReturned() {
        SimulatedQueue queue = hanging(0, Duration.ofSeconds(100));
        queue.runFor(100);
        assertThat(queue.calls).containsExactly("hangs");

        queue.runFor(60);

        assertThat(queue.processed).containsExactly("hangs");
    }

    /** One failure that counted would stop this port. */
    private SimulatedQueue disconnected(int threshold, Duration takes) {
        SimulatedQueue queue = queue(threshold, false, "maximumSessions", "3", "recoveryInterval", "1",
                "maximumRetries", "1");
        queue.slow.put("hangs", takes);
        queue.put("hangs");
        queue.settle();
        queue.consumer().loseConnection();
        return queue;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aLostConnectionGivesItNoSecondSessionEither(int threshold) {
        SimulatedQueue queue = disconnected(threshold, DAY);
        flow(queue, 830); // it hangs after 600 s
        assertThat(queue.backedOut).isEmpty();
        flow(queue, 140);
        assertThat(queue.backedOut).containsExactly("hangs");
        assertThat(queue.calls).containsOnlyOnce("hangs");
        assertThat(queue.port().failedMessage("hangs").orElseThrow().last().cause().line()).contains("connection lost");

        queue.port().messages().perform(MessageVerb.RESEND, MessagePlace.BACKOUT, "hangs", "test");
        queue.settle();
        assertThat(queue.processed).endsWith("hangs");
    }

    @Test
    void afterALostConnectionItIsProcessedOnceTheBeanHasReturned() {
        SimulatedQueue queue = disconnected(0, Duration.ofSeconds(100));
        queue.runFor(99);
        assertThat(queue.calls).containsExactly("hangs");
        queue.runFor(61);
        assertThat(queue.processed).containsExactly("hangs");
        assertThat(queue.port().waiting().count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aSlowDeliveryThatLosesItsConnectionDoesNotUseUpRetryFor(int threshold) {
        SimulatedQueue queue = disconnected(threshold, Duration.ofSeconds(500));
        flow(queue, 570);
        assertThat(queue.backedOut).isEmpty();
        assertThat(queue.processed).containsOnlyOnce("hangs");
    }

    @Test
    void itDoesNotKeepAPauseFromEnding() {
        SimulatedQueue queue = hanging(0, DAY);
        outage = UNKNOWN;
        queue.put("good", 20);
        queue.runFor(600);
        assertThat(isPaused(queue)).isTrue();

        outage = null;
        queue.runFor(120);

        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 20));
        assertThat(queue.calls).containsOnlyOnce("hangs");
        assertThat(queue.backedOut).isEmpty();
    }
}
