// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.QuietPortLog;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port that cannot choose its messages waits as a whole, whatever its other sessions and other servers do. */
@ExtendWith(QuietPortLog.class)
class WaitingSubscriberTest {
    private final PortFixture fixture =
            new PortFixture("retryFor", "25", "redeliveryDelay", "8000", "maximumSessions", "10").open();
    private final ListenerPort port = fixture.port;

    private Delivery enter() {
        return (Delivery) port.enter();
    }

    private static void fail(Delivery delivery) {
        delivery.completed(DeliveryOutcome.ROLLED_BACK, RetryForFixture.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleSessionGetsNoRetryBeforeItsDelay(boolean judged) {
        Delivery first = enter();
        Delivery idle = enter();
        first.started("bad", 1, false);
        if (judged) {
            fail(first);
        }

        assertThat(idle.started("bad", 2, true)).isFalse();
    }

    /** The idle session had asked for a move before the verdict, and was told that none was due. */
    @Test
    void anIdleSessionDoesNotGetAMessageThatIsToBeMoved() {
        PortFixture subscriber = new PortFixture("retryFor", "25", "maximumSessions", "10");
        subscriber.delegate.choosesInPause = true;
        Delivery first = (Delivery) subscriber.open().port.enter();
        Delivery idle = (Delivery) subscriber.port.enter();
        first.started("bad", 1, false);
        subscriber.port.reject("bad", new Rejection("", "no such product"));
        first.completed(DeliveryOutcome.ROLLED_BACK, null);

        assertThat(idle.started("bad", 2, true)).isFalse();
    }

    @Test
    void anotherMessageWithTheSameIdIsNoRetry() {
        enter().started("same", 1, false);
        Delivery other = enter();
        other.identifiedBy(Map.of("text", "another"));

        assertThat(other.started("same", 2, true)).isTrue();
    }

    @Test
    void aNeighboursLateSuccessDoesNotEndTheWait() {
        Delivery first = enter();
        Delivery neighbour = enter();
        first.started("bad", 1, false);
        fail(first);
        neighbour.started("good", 1, false);
        neighbour.completed(DeliveryOutcome.COMMITTED, null);
        fixture.work.runAll();

        assertThat(port.state().reason()).startsWith("waiting at message bad");
    }
}
