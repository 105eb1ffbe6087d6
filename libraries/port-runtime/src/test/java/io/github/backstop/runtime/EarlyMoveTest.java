// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Behind a wrapped adapter nothing can pass a failing message, so it is moved before others expire behind it. */
class EarlyMoveTest extends RetryForFixture {

    private SimulatedQueue wrapped(String... more) {
        return queue(0, true, more);
    }

    private static void request(SimulatedQueue queue, String name, int seconds) {
        queue.model.putExpiring(name, queue.time.instant().plusSeconds(seconds));
    }

    @ParameterizedTest
    @CsvSource({"0, 12", "100, 12", "0, 200", "100, 3", "0, 4"})
    void theFailingMessageLeavesAndNothingIsOvertaken(int after, int lifetime) {
        SimulatedQueue queue = wrapped();
        queue.put("bad");
        queue.put("lasting");
        queue.runFor(after);
        request(queue, "request", lifetime);

        queue.runFor(lifetime);

        assertThat(queue.processed).containsExactly("lasting", "request");
        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.calls).filteredOn("bad"::equals).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void aGoodMessageGetsALastRetry() {
        SimulatedQueue queue = wrapped();
        outage = UNKNOWN;
        queue.put("good");
        queue.runFor(130);
        outage = null;
        request(queue, "request", 12);

        queue.runFor(2);

        assertThat(queue.processed).containsExactly("good", "request");
    }

    @Test
    void butNoneThatWouldOutlastTheRequest() {
        SimulatedQueue queue = wrapped();
        queue.takes = name -> Duration.ofSeconds(name.equals("bad") ? 30 : 0);
        queue.put("bad");
        queue.runFor(25);
        request(queue, "request", 20);

        queue.runFor(20);

        assertThat(queue.calls).containsExactly("bad", "request");
    }

    @Test
    void messagesThatOutliveTheWaitAndItsOwnExpiryMoveNothing() {
        SimulatedQueue queue = wrapped();
        request(queue, "free", 12);
        request(queue, "bad", 295);
        queue.put("lasting");
        request(queue, "later", 400);

        queue.runFor(290);

        assertThat(queue.waiting()).containsExactly("bad", "lasting", "later");
    }

    /** A subscription cannot be browsed, and of a long queue only the head is. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whereThePortCannotLookItGoesByTheLifetimesThatItHasReceived(boolean subscription) {
        SimulatedQueue queue = wrapped();
        queue.model.browseRefusal = subscription ? "a topic" : "";
        request(queue, "earlier", 12);
        queue.runFor(600);
        queue.put("bad");
        queue.put("lasting", subscription ? 0 : 500);
        request(queue, "request", 12);

        queue.runFor(12);

        assertThat(queue.processed).endsWith("request");
        assertThat(queue.calls).filteredOn("bad"::equals).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void theFailingMessagesOwnLifetimeIsOneOfThose() {
        SimulatedQueue queue = wrapped();
        queue.model.browseRefusal = "a topic";
        request(queue, "bad", 12);
        request(queue, "request", 12);

        queue.runFor(12);

        assertThat(queue.processed).containsExactly("request");
    }

    @Test
    void aSubscriberThatHasLongReceivedNoShortLivedMessageWaits() {
        SimulatedQueue queue = wrapped();
        queue.model.browseRefusal = "a topic";
        request(queue, "earlier", 12);
        queue.runFor(3_001);
        request(queue, "tomorrow", 86_400);
        queue.put("bad");

        queue.runFor(290);

        assertThat(queue.waiting()).containsExactly("bad");
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 4"})
    void anOutageMovesAtMostFour(boolean known, int moved) {
        SimulatedQueue queue = wrapped();
        outage = known ? KNOWN : UNKNOWN;
        queue.put("good", 10);

        for (String name : ids("request", 600)) {
            request(queue, name, 12);
            queue.runFor(1);
        }

        assertThat(queue.backedOut).hasSize(moved);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keepOrder", "discardMessage"})
    void thePortWaitsWith(String property) {
        SimulatedQueue queue = wrapped(property, "true");
        queue.put("bad");
        request(queue, "request", 12);

        queue.runFor(290);

        assertThat(queue.waiting()).containsExactly("bad");
    }
}
