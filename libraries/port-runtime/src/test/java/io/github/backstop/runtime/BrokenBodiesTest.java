// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An ordered port moves broken XML or JSON early. */
class BrokenBodiesTest extends RetryForFixture {

    BrokenBodiesTest() {
        poison = Fault.CUT_OFF;
    }

    private static SimulatedQueue withBroken(SimulatedQueue queue, String prefix, int count) {
        ids(prefix, count).forEach(id -> queue.bodies.put(id, "<order><id>"));
        queue.put(prefix, count);
        return queue;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itLeavesAtItsThirdFailureAndIsNotOvertaken(boolean wrapped) {
        SimulatedQueue queue = withBroken(queue(0, wrapped), "bad", 1);
        queue.put("free");

        queue.runFor(10);

        assertThat(queue.calls).containsExactly("bad0", "bad0", "bad0", "free");
        assertThat(queue.backedOut).containsExactly("bad0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void atMostFourLeaveWithoutASuccess(boolean wrapped) {
        SimulatedQueue queue = withBroken(queue(0, wrapped), "bad", 5);
        queue.put("free");

        queue.runFor(290);

        assertThat(queue.backedOut).isEqualTo(ids("bad", 4));
        assertThat(queue.processed).isEmpty();
    }

    @Test
    void eachSuccessRenewsThatAllowance() {
        SimulatedQueue queue = withBroken(ordered(), "bad-a", 4);
        queue.put("free");
        withBroken(queue, "bad-b", 4).runFor(40);

        assertThat(queue.backedOut).hasSize(8);
    }

    @Test
    void aFailureOfAnotherKindStartsTheCountAgain() {
        SimulatedQueue queue = withBroken(ordered(), "bad", 1);
        queue.runFor(1);
        poison = UNKNOWN;
        queue.runFor(2);
        poison = Fault.CUT_OFF;

        queue.runFor(60);

        assertThat(queue.calls).hasSize(6);
        assertThat(queue.backedOut).containsExactly("bad0");
    }

    @Test
    void aGoodMessageStaysWhileAServiceSendsBrokenAnswers() {
        SimulatedQueue queue = ordered();
        outage = Fault.CUT_OFF;
        queue.bodies.put("good", "<order/>");
        queue.put("good");

        queue.runFor(290);

        assertThat(queue.waiting()).containsExactly("good");
    }

    @ParameterizedTest
    @CsvSource({"keepOrder, false", "outageExceptions, javax.xml.stream.XMLStreamException"})
    void theRuleDoesNotApplyWith(String property, String value) {
        SimulatedQueue queue = withBroken(ordered(property, value), "bad", 1);

        queue.runFor(290);

        assertThat(queue.waiting()).containsExactly("bad0");
    }
}
