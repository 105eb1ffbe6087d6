// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageVerb;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a port knows of a message ends with that message, and no sooner. */
@Tag("slow")
class ResendTest extends RetryForFixture {

    private static final int MESSAGES = 20;

    private static Traffic failing(int servers, int threshold) {
        Traffic traffic = new Traffic(servers, 2, threshold, "retryFor=300 maximumSessions=4");
        for (int i = 0; i < MESSAGES; i++) {
            traffic.send(false);
            traffic.runFor(3);
        }
        return traffic;
    }

    private static void awaitMoves(Traffic traffic, int mostSeconds) {
        for (int second = 0; second < mostSeconds && traffic.moved() < traffic.failing().count(); second++) {
            traffic.runFor(1);
        }
        assertThat(traffic.moved()).isEqualTo(traffic.failing().count());
    }

    private static void assertResentMessagesGetTheirTime(Traffic traffic) {
        traffic.resend();
        traffic.runFor(299);
        assertThat(traffic.moved()).isZero();
    }

    /** With a threshold, only its absence shows that a message has left. */
    @ParameterizedTest
    @CsvSource({"1, 0, 0", "2, 0, 0", "3, 0, 0", "3, 0, 600", "1, 5, 0", "3, 5, 90"})
    void aResentMessageGetsItsWholeTimeOnEveryServer(int servers, int threshold, int secondsAway) {
        Traffic traffic = failing(servers, threshold);
        for (int round = 0; round < 2; round++) {
            awaitMoves(traffic, 900);
            traffic.runFor(secondsAway);
            assertResentMessagesGetTheirTime(traffic);
        }
    }

    @Test
    void soDoesOneOnOrderedPorts() {
        Traffic traffic = new Traffic(3, 1, 0, "retryFor=300");
        traffic.perSecond = 0.1;
        traffic.send(false);
        for (int round = 0; round < 5; round++) {
            awaitMoves(traffic, 900);
            traffic.runFor(60);
            assertResentMessagesGetTheirTime(traffic);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void soDoesOneThatAnOperatorHasMoved(int threshold) {
        Traffic traffic = failing(1, threshold);
        traffic.runFor(200);
        ListenerPort port = traffic.ports().get(0);

        traffic.failing().forEach(one -> port.messages().perform(MessageVerb.MOVE, MessagePlace.INPUT, one.id, "test"));

        assertThat(port.waiting().count()).isZero();
        assertResentMessagesGetTheirTime(traffic);
    }

    /** With a threshold, the other servers drop the order only when they notice that the message has left. */
    @ParameterizedTest
    @CsvSource({"0, 0", "5, 90"})
    void aMoveThatWasAskedOfEveryServerIsMadeOnce(int threshold, int secondsAway) {
        Traffic traffic = failing(3, threshold);
        traffic.runFor(150);
        for (ListenerPort port : traffic.ports()) {
            port.waiting().first(MESSAGES).forEach(message -> port.waiting().moveNow(message.messageId()));
            traffic.runFor(1);
        }
        awaitMoves(traffic, 120);
        traffic.runFor(secondsAway);

        traffic.fault = false;
        traffic.resend();
        traffic.runFor(5);

        assertThat(traffic.moved()).isZero();
        assertThat(traffic.failing()).allMatch(message -> message.processed != null);
    }

    @Test
    void noServerRemembersWhatAnotherHasProcessed() {
        Traffic traffic = failing(3, 0);
        traffic.fault = false;

        traffic.runFor(150);

        assertThat(traffic.ports()).allSatisfy(port -> assertThat(traffic.failing().map(message -> message.id))
                .noneMatch(port.outages().record().states()::hasId));
    }

    @ParameterizedTest
    @CsvSource({"0, 60000", "5, 60000", "0, 1000", "5, 1000"})
    void slowPoisonIsMovedAlthoughEachServerOftenMissesIt(int threshold, int longestDelay) {
        Traffic traffic = new Traffic(3, 2, threshold,
                "retryFor=900 maximumSessions=4 maximumRedeliveryDelay=" + longestDelay);
        traffic.failureTakes = Duration.ofSeconds(45);
        IntStream.range(0, 4).forEach(number -> traffic.send(false));

        awaitMoves(traffic, 1800);
    }

    @Test
    void identicalMessagesDoNotRestartEachOthersClockForEver() {
        SimulatedQueue queue = unordered();
        queue.put("bad");
        flow(queue, 100);
        queue.put("bad");

        flow(queue, 900);

        assertThat(queue.backedOut).containsExactly("bad", "bad");
    }

    @Test
    void removingOneOfSeveralMessagesWithAnIdSparesTheOthersClocks() {
        SimulatedQueue queue = ordered();
        queue.put("bad#", 2);
        queue.put("free");
        queue.runFor(70);

        queue.port().messages().perform(MessageVerb.DELETE, MessagePlace.INPUT, "bad#1", "test");
        queue.settle();
        assertThat(failedFor(queue)).hasSeconds(70);
        queue.port().messages().perform(MessageVerb.DELETE, MessagePlace.INPUT, "bad#0", "test");
        queue.settle();

        assertThat(queue.processed).containsExactly("free");
    }

    @ParameterizedTest
    @EnumSource(names = {"MOVE", "DELETE", "SKIP"})
    void removingTheMessageAtWhichThePortWaitsWakesIt(MessageVerb verb) {
        SimulatedQueue queue = ordered();
        queue.put("bad");
        queue.put("free", 3);
        queue.runFor(70);

        queue.port().messages().perform(verb, MessagePlace.INPUT, "bad", "test");
        assertThat(queue.port().waiting().count()).isZero();
        queue.settle();

        assertThat(queue.processed).isEqualTo(ids("free", 3));
    }
}
