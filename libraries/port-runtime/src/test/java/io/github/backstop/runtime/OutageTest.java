// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.runtime.Fault.bare;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a port with outageDetection decides, on a simulated queue. Messages named "bad" always fail. */
@ExtendWith(QuietPortLog.class)
class OutageTest {
    private static final Throwable REFUSED =
            bare(new IllegalStateException(new ConnectException("Connection refused")));
    private static final Throwable OWN = bare(new IllegalStateException("the service said no"));

    enum Cause {
        KNOWN(REFUSED), UNKNOWN(OWN), NONE(SimulatedQueue.ROLLBACK_ONLY);

        private final Throwable thrown;

        Cause(Throwable thrown) {
            this.thrown = thrown;
        }
    }

    private Throwable outage;
    private Throwable poison = OWN;

    private SimulatedQueue queue(int threshold, String... more) {
        return new SimulatedQueue(threshold, id -> outage != null ? outage : id.startsWith("bad") ? poison : null,
                Stream.concat(Stream.of("maximumRetries", "5"), Stream.of(more)).toArray(String[]::new));
    }

    private static List<String> ids(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    @Test
    void theWaitDoublesUpToItsLimitAndStartsAgainAfterASuccess() {
        SimulatedQueue queue = queue(3);
        outage = REFUSED;
        queue.put("good");
        List<Long> waits = new ArrayList<>();
        for (int attempt = 0; attempt < 7; attempt++) {
            queue.settle();
            Duration wait = Duration.between(queue.time.instant(), nextAttempt(queue));
            waits.add(wait.toSeconds());
            outage = attempt == 6 ? null : REFUSED;
            queue.time.advance(wait);
        }
        queue.settle();
        assertThat(waits).containsExactly(5L, 10L, 20L, 40L, 60L, 60L, 60L);
        assertThat(queue.processed).containsExactly("good");
        assertThat(queue.port().state().kind()).isEqualTo(PortState.Kind.STARTED);

        outage = REFUSED;
        queue.put("next");
        queue.settle();
        assertThat(nextAttempt(queue)).isEqualTo(queue.time.instant().plusSeconds(5));
        assertThat(queue.port().outages().count()).isEqualTo(2);
    }

    @Test
    void aMessageThatAnotherServerTookFromItsPutBackIsFetchedBack() {
        SimulatedQueue queue = queue(2);
        outage = OWN;
        queue.takenElsewhere.add("good0");
        queue.put("good", 10);
        queue.runFor(60);
        outage = null;
        queue.runFor(60);
        assertThat(queue.takenElsewhere).isEmpty();
        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 10));
    }

    private static Instant nextAttempt(SimulatedQueue queue) {
        return queue.port().outages().status().orElseThrow().nextAttempt().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void theCallsInAnOutageDoNotGrowWithTheQueue(Cause cause) {
        outage = cause.thrown;
        List<Integer> calls = Stream.of(100, 3000).map(depth -> {
            SimulatedQueue queue = queue(3);
            queue.put("good", depth);
            queue.runFor(600);
            assertThat(queue.backedOut).isEmpty();
            return queue.calls.size();
        }).toList();
        assertThat(calls.get(1)).isEqualTo(calls.get(0)).isLessThan(70);
    }

    @ParameterizedTest
    @EnumSource
    void oneSessionWithoutAThresholdKeepsTheOrder(Cause cause) {
        SimulatedQueue queue = queue(0, "maxSequentialDeliveryFailures", "2");
        outage = cause.thrown;
        queue.put("good", 20);
        queue.runFor(3600);
        outage = null;
        queue.runFor(60);
        assertThat(queue.processed).isEqualTo(ids("good", 20));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("deep")
    @Tag("slow")
    void goodMessagesBehindALongRunOfBadOnesFlowAndTheBadOnesAreMoved(Cause cause) {
        poison = cause.thrown;
        SimulatedQueue queue = queue(3);
        queue.put("bad", 1500);
        queue.put("good", 20);
        queue.runFor(5 + 10);
        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 20));
        assertThat(queue.backedOut).hasSize(1500);
        assertThat(queue.calls).hasSizeLessThan(1500 * 4);
    }

    @ParameterizedTest
    @EnumSource
    void oneMessageCannotHoldThePortInAPause(Cause cause) {
        poison = cause.thrown;
        SimulatedQueue queue = queue(3);
        queue.put("bad");
        queue.put("good");
        queue.runFor(5);
        assertThat(queue.processed).containsExactly("good");
        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.port().state().kind()).isEqualTo(PortState.Kind.STARTED);
    }

    @ParameterizedTest
    @EnumSource
    void withoutAThresholdPoisonStillStopsThePort(Cause cause) {
        poison = cause.thrown;
        SimulatedQueue queue = queue(0);
        queue.put("bad");
        queue.put("good", 5);
        queue.runFor(300);
        assertThat(queue.port().state().stoppedBy()).isEqualTo(StoppedBy.POISON);
        assertThat(queue.waiting()).startsWith("bad");
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "2, 2", "3, 3"})
    void aLoneMessageWithAnUnknownCauseGetsItsUsualDeliveries(int threshold, int deliveries) {
        SimulatedQueue queue = queue(threshold);
        queue.put("bad");
        queue.settle();
        assertThat(queue.calls).hasSize(deliveries);
        assertThat(threshold == 0 ? queue.waiting() : queue.backedOut).containsExactly("bad");
        assertThat(queue.port().outages().count()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageThatWasMovedBeforeTheOutageShowedComesBack(boolean byClient) {
        SimulatedQueue queue = queue(2);
        if (byClient) {
            queue.model.movedByClient.add("first");
        }
        outage = OWN;
        queue.put("first");
        queue.runFor(3600);
        assertThat(queue.backedOut).containsExactly("first");
        queue.put("second");
        queue.settle();
        assertThat(queue.backedOut).isEmpty();
        outage = null;
        queue.runFor(5);
        assertThat(queue.processed).containsExactlyInAnyOrder("first", "second");
    }

    @Test
    void aSecondOutageMovesNoMessageThatTheFirstPutBack() {
        SimulatedQueue queue = queue(3);
        queue.put("good", 6);
        outage = OWN;
        queue.runFor(300);
        outage = null;
        queue.port().outages().tryNow();
        while (queue.processed.isEmpty()) {
            queue.step();
        }
        outage = OWN;
        while (queue.step()) {
            assertThat(queue.backedOut).isEmpty();
        }
        assertThat(queue.port().outages().count()).isEqualTo(2);
    }

    @Test
    void aRunOfKnownFaultsAmongGoodMessagesIsMoved() {
        poison = new IllegalStateException(new SQLException("duplicate key", "23505"));
        SimulatedQueue queue = queue(3);
        queue.put("bad", 60);
        queue.put("good", 2);

        queue.settle();

        assertThat(queue.backedOut).containsExactlyInAnyOrderElementsOf(ids("bad", 60));
        assertThat(queue.calls).hasSizeLessThan(60 * 4);
        assertThat(queue.port().outages().count()).isZero();
    }

    @Test
    void aFewKnownFaultsOnAQuietQueueAreMoved() {
        poison = new NumberFormatException();
        SimulatedQueue queue = queue(3);
        queue.put("bad", 4);

        queue.settle();

        assertThat(queue.backedOut).isEqualTo(ids("bad", 4));
        assertThat(queue.calls).hasSize(12);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void manyMessagesThatFailWithAKnownFaultAreAnOutage(int secondsApart) {
        outage = new IllegalStateException(new SQLException("no partition of relation found for row", "23514"));
        SimulatedQueue queue = queue(3);
        for (String id : ids("good", 16)) {
            queue.put(id);
            queue.runFor(secondsApart);
        }
        assertThat(queue.port().outages().status()).isPresent();
        assertThat(queue.backedOut).isEmpty();

        outage = null;
        queue.runFor(60);

        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 16));
    }

    @Test
    void anAttemptReadsAsMuchOfADeepQueueAsOfADeeperOne() {
        outage = REFUSED;
        List<Integer> browsed = Stream.of(5_000, 50_000).map(depth -> {
            SimulatedQueue queue = queue(3);
            queue.put("good", depth);
            queue.runFor(5 + 10 + 20);
            return queue.model.browsed();
        }).toList();

        assertThat(browsed).containsExactly(3000, 3000);
    }

    @Test
    void aCopyOnTheBackoutQueueIsNotFetchedBack() {
        outage = OWN;
        SimulatedQueue queue = queue(3);
        queue.put("good", 10);
        queue.backedOut.addAll(ids("good", 10));
        queue.runFor(60);

        outage = null;
        queue.runFor(900);

        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 10));
        assertThat(queue.backedOut).isEqualTo(ids("good", 10));
    }

    @ParameterizedTest
    @CsvSource({"3, -1", "0, 3"})
    void aRefusedPutBackIsAProblemAndCostsNoMessage(int bothresh, String backoutThreshold) {
        outage = REFUSED;
        SimulatedQueue queue = queue(bothresh, "backoutThreshold", backoutThreshold);
        queue.put("good", 6);
        queue.model.inhibit(true);
        queue.runFor(600);
        assertThat(queue.port().health().problem()).contains("cannot be put back", "MQRC_PUT_INHIBITED");

        outage = null;
        queue.runFor(120);
        assertThat(queue.port().state().kind()).isEqualTo(PortState.Kind.STARTED);
        queue.model.inhibit(false);
        queue.runFor(5);

        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", 6));
        assertThat(queue.backedOut).isEmpty();
        assertThat(queue.port().health().problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void aListedPoisonExceptionMovesAtTheFirstFailureAndStopsNothing(String detection) {
        poison = REFUSED;
        SimulatedQueue queue = queue(3, "outageDetection", detection, "poisonExceptions", "java.io.IOException",
                "maximumRetries", "0");
        queue.put("bad");
        queue.put("good");
        queue.settle();
        assertThat(queue.calls).containsExactly("bad", "good");
        assertThat(queue.backedOut).containsExactly("bad");
    }

    @Test
    void anOperatorCanHaveItTryNow() {
        SimulatedQueue queue = queue(3);
        assertThatThrownBy(queue.port().outages()::tryNow).hasMessageContaining("not paused");
        outage = REFUSED;
        queue.put("good");
        queue.settle();
        outage = null;
        queue.port().outages().tryNow();
        queue.settle();
        assertThat(queue.processed).containsExactly("good");
    }

    @Test
    void anOperatorCanSayThatItIsNoOutageUntilAMessageSucceeds() {
        poison = REFUSED;
        SimulatedQueue queue = queue(3);
        queue.put("bad", 10);
        queue.runFor(60);
        assertThat(queue.backedOut).isEmpty();
        queue.port().outages().dismiss();
        queue.put("good");
        queue.settle();
        assertThat(queue.backedOut).hasSize(10);

        outage = REFUSED;
        queue.put("later");
        queue.settle();
        assertThat(queue.port().outages().status()).isPresent();
        assertThat(queue.backedOut).hasSize(10);
    }

    @Test
    void aStopEndsThePauseAndItsAttempts() {
        SimulatedQueue queue = queue(3);
        outage = REFUSED;
        queue.put("good");
        queue.settle();
        queue.port().stop();
        queue.runFor(120);
        assertThat(queue.port().outages().status()).isEmpty();
        assertThat(queue.port().state().stoppedBy()).isEqualTo(StoppedBy.OPERATOR);
        assertThat(queue.calls).hasSize(1);
    }

    @Test
    void aConsumerThatCannotChoosePausesForKnownCausesAndIgnoresTheProvidersCount() {
        PortFixture fixture = new PortFixture("outageDetection", "true", "maximumRetries", "2", "recoveryRetries", "0")
                .open();
        fixture.delegate.failNext(new ConnectException("the broker is down too"));
        for (int count = 7; count < 12; count++) {
            fixture.deliver("ID:1", count, DeliveryOutcome.ROLLED_BACK, REFUSED);
            fixture.work.runAll();
            assertThat(fixture.port.outages().status()).isPresent();
            fixture.time.advance(Duration.ofMinutes(1));
            fixture.work.runAll();
        }
        fixture.deliver("ID:1", 12, DeliveryOutcome.COMMITTED, null);
        fixture.work.runAll();
        assertThat(fixture.lastEvent().text()).startsWith("BSTP1702I");

        assertThat(fixture.deliverPoison(0, 10)).isEqualTo(2);
        assertThat(fixture.delegate.violations()).isZero();
    }
}
