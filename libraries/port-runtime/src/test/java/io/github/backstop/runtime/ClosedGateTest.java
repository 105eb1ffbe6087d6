// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.port.verdict.DeliveryOutcome.COMMITTED;
import static io.github.backstop.port.verdict.DeliveryOutcome.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.runtime.support.PortFixture;
import org.junit.jupiter.api.Test;

/** What a port does between the moment that its bean begins to end and the end of its last delivery. */
class ClosedGateTest {
    private final PortFixture fixture = new PortFixture().open(); // the first failure would stop it
    private final ListenerPort port = fixture.port;
    private final Object bean = new Object();

    private Delivery begin() {
        Delivery delivery = (Delivery) port.enter(bean);
        delivery.started("ID:1", 1, false);
        return delivery;
    }

    private void assertNothingCounted() {
        assertThat(port.snapshot().rolledBack()).isZero();
        assertThat(port.failedMessage("ID:1")).isEmpty();
        assertThat(fixture.states()).containsExactly(Kind.STARTED);
    }

    @Test
    void letsNothingInAndLetsADeliveryInFlightCommit() {
        Delivery delivery = begin();

        port.closeGate(bean);

        assertThat(port.enter(bean)).isInstanceOf(Admission.Refused.class);
        assertThat(port.admits(new Object())).as("another bean of the port").isTrue();
        delivery.completed(COMMITTED, null);
        assertThat(port.snapshot().committed()).isEqualTo(1);
    }

    @Test
    void aMessageStatesForNothingAndIsLogged() {
        Delivery delivery = begin();
        port.closeGate(bean);

        assertThat(delivery.completed(ROLLED_BACK, new IllegalStateException("no factory"))).isEmpty();

        assertNothingCounted();
        assertThat(port.history().get(0).text()).contains("does not count", "ID:1");
        assertThat(port.history().get(0).detail()).contains("no factory");
    }

    @Test
    void norDoesARollbackFromAnotherThread() {
        Delivery delivery = begin();
        port.closeGate(bean);

        delivery.timedOut(new FailureCause("transaction timeout", "", ""));

        assertThat(delivery.completed(ROLLED_BACK, null)).isEmpty();
        assertNothingCounted();
    }

    @Test
    void norDoesARejectionAsTheBeanMayHaveLostWhatItNeeds() {
        Delivery delivery = begin();
        port.closeGate(bean);
        port.reject("ID:1", new Rejection("", "no factory"));

        assertThat(delivery.completed(ROLLED_BACK, null)).isEmpty();

        assertNothingCounted();
    }

    @Test
    void aMessageThatCannotComeAgainKeepsItsFailure() {
        Delivery delivery = begin();
        delivery.alreadyAcknowledged();
        port.closeGate(bean);

        delivery.completed(ROLLED_BACK, new IllegalStateException("no factory"));

        assertThat(port.failedMessage("ID:1")).isPresent();
    }

    @Test
    void aClosedPortCountsNothingEitherAndNamesTheReason() {
        Delivery delivery = begin();
        port.close("the server is stopping");

        assertThat(delivery.completed(ROLLED_BACK, null)).isEmpty();

        assertThat(port.snapshot().rolledBack()).isZero();
        assertThat(port.state().reason()).contains("the server is stopping");
    }

    @Test
    void aSuspendedBeanCanResume() {
        port.closeGate(bean);
        port.suspend(fixture.delegate, bean);
        assertThat(fixture.delegate.isOpen()).isFalse();

        port.resume(fixture.delegate, bean);
        fixture.work.runAll();

        assertThat(fixture.delegate.isOpen()).isTrue();
        assertThat(port.admits(bean)).isTrue();
    }
}
