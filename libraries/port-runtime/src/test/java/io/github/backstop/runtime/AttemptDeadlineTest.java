// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.runtime.Fault.bare;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No attempt keeps a port paused, in virtual time. */
@ExtendWith(QuietPortLog.class)
class AttemptDeadlineTest {

    private Throwable outage = bare(new IllegalStateException(new ConnectException("Connection refused")));

    private SimulatedQueue paused(boolean wrapped, int sessions, Duration firstDelivery) {
        SimulatedQueue queue = new SimulatedQueue(0, wrapped, id -> outage, "maximumSessions", "" + sessions,
                "maximumRetries", "5");
        queue.slow.put("first", firstDelivery);
        queue.put("first");
        queue.runFor((int) firstDelivery.toSeconds());
        assertThat(queue.port().outages().status()).isPresent();
        return queue;
    }

    private static Optional<Instant> nextAttempt(SimulatedQueue queue) {
        return queue.port().outages().status().orElseThrow().nextAttempt();
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 10", "true, 0, 10", "false, 30, 60"})
    void anAttemptThatHangsIsFollowedByAnother(boolean wrapped, int usualSeconds, int patience) {
        SimulatedQueue queue = paused(wrapped, 8, Duration.ofSeconds(usualSeconds));
        queue.slow.put("first", Duration.ofHours(1));
        outage = null;
        queue.put("good", 10);

        queue.runFor(5 + patience - 1);
        assertThat(nextAttempt(queue)).isEmpty();
        queue.runFor(1);
        assertThat(nextAttempt(queue)).isPresent();
        queue.runFor(10);

        assertThat(queue.processed).hasSize(10);
        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void anOperatorNeedNotWaitForThat() {
        SimulatedQueue queue = paused(false, 8, Duration.ZERO);
        queue.slow.put("first", Duration.ofHours(1));
        outage = null;
        queue.put("good");
        queue.runFor(6);

        queue.port().outages().tryNow();
        queue.settle();

        assertThat(queue.processed).containsExactly("good");
    }

    @Test
    void aSlowSuccessEndsThePauseAlthoughItsAttemptWasGivenUp() {
        SimulatedQueue queue = paused(false, 8, Duration.ZERO);
        queue.slow.put("first", Duration.ofSeconds(12));
        outage = null;

        queue.runFor(5 + 12);

        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void theOnlySessionGetsTenMinutes() {
        SimulatedQueue queue = paused(false, 1, Duration.ZERO);
        queue.slow.put("first", Duration.ofHours(1));
        outage = null;
        queue.put("good");

        queue.runFor(5 + 599);
        assertThat(nextAttempt(queue)).isEmpty();
        queue.runFor(1 + 10);

        assertThat(queue.processed).containsExactly("good");
    }

    @Test
    void aConsumerThatGetsNoMessageResumesAndLeavesNoTimer() {
        SimulatedQueue queue = paused(true, 1, Duration.ZERO);
        queue.model.clear();

        queue.runFor(5 + 9);
        assertThat(queue.port().state().kind()).isEqualTo(Kind.RECOVERING);
        queue.runFor(1);

        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
        assertThat(queue.time.timers()).isZero();
    }

    @Test
    void aBeanThatIsSuspendedInAnAttemptNeitherEndsThePauseNorProlongsIt() {
        SimulatedQueue queue = paused(false, 1, Duration.ZERO);
        queue.slow.put("first", Duration.ofSeconds(2));
        queue.runFor(6);

        queue.port().suspend(queue.consumer(), queue.consumer());
        queue.runFor(30);
        assertThat(queue.port().outages().status()).isPresent();
        queue.port().resume(queue.consumer(), queue.consumer());
        outage = null;
        queue.runFor(60);

        assertThat(queue.processed).containsExactly("first");
        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aTrialThatNeverDeliversEndsAfterConnectTimeout() {
        SimulatedQueue queue = paused(false, 1, Duration.ZERO);
        queue.port().closeGate(queue.consumer());

        queue.runFor(5 + 59);
        assertThat(nextAttempt(queue)).isEmpty();
        queue.runFor(1);

        assertThat(nextAttempt(queue)).isPresent();
    }
}
