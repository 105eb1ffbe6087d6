// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.runtime.retry.PutBacks.Reason;
import io.github.backstop.runtime.support.QueueModel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PutBackWorkerTest {

    private static final MessageKey MESSAGE = new MessageKey("m", Fingerprint.NONE);

    private final QueueModel queue = new QueueModel(3);
    private long now;
    private int rounds;
    private boolean reachable = true;
    private Runnable meanwhile = () -> { };
    private final List<String> refusals = new ArrayList<>();
    private final PutBacks owed = new PutBacks(new MessageStates(() -> 0, () -> Examples.NOON), () -> now, () -> { });
    private final PutBackWorker worker = new PutBackWorker(owed, new PutBackWorker.Connection() {
        @Override
        public void use(PutBackWorker.Round round) throws PutBackWorker.Unreachable {
            rounds++;
            if (!reachable) {
                throw new PutBackWorker.Unreachable("MQRC_CONNECTION_BROKEN", new IOException());
            }
            queue.use(round);
        }

        @Override
        public void refused(MessageKey message, String why) {
            refusals.add(why);
        }

        @Override
        public boolean pause(long millis) {
            now += millis;
            meanwhile.run();
            return true;
        }
    });

    private void runFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now += 1000;
            owed.work().forEach(Runnable::run);
        }
    }

    @ParameterizedTest
    @CsvSource({"OUTAGE, true, 1", "SHUTDOWN, true, 1", "OUTAGE, false, 0", "GIVES_WAY, true, 0"})
    void aMessageOnTheBackoutQueueComesBackOnlyWithEvidence(Reason reason, boolean atThreshold, int fetched) {
        queue.backedOut.add("m");
        owed.owe(MESSAGE, reason, atThreshold);

        runFor(700);

        assertThat(queue.waiting()).hasSize(fetched);
        assertThat(owed.isEmpty()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aBackoutQueueThatLackedTheMessageIsEvidenceForALaterDebtToo(Reason first) {
        owed.owe(MESSAGE, first, false);
        worker.runDue();
        queue.backedOut.add("m");

        owed.owe(MESSAGE, Reason.OUTAGE, false);
        worker.runDue();

        assertThat(queue.waiting()).containsExactly("m");
    }

    @Test
    void aCloseWaitsForAMessageThatAnotherServerIsMoving() {
        owed.owe(MESSAGE, Reason.OUTAGE, true);
        meanwhile = () -> queue.backedOut.add("m");

        worker.close();

        assertThat(queue.waiting()).containsExactly("m");
        assertThat(queue.backedOut).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 2000", "true, 1500, 500", "true, 2000, 0", "false, 0, 0"})
    void aCloseWaitsOnlyBrieflyAndOnlyForAMessageAtTheThreshold(boolean atThreshold, long unseen, long waited) {
        owed.owe(MESSAGE, Reason.OUTAGE, atThreshold);
        now += unseen;
        long before = now;

        worker.close();

        assertThat(now - before).isEqualTo(waited);
        assertThat(owed.owes(MESSAGE)).isTrue();
    }

    @Test
    void aCopyStaysWhenTheMessageItselfIsFetchedBack() {
        queue.backedOut.add("m");
        queue.putBackedOut("m");
        queue.takenElsewhere.add("m");
        owed.owe(MESSAGE, Reason.OUTAGE, false);

        runFor(5);

        assertThat(queue.waiting()).containsExactly("m");
        assertThat(queue.backedOut).containsExactly("m");
    }

    @Test
    void aCopyStaysWhenTheMessageHasBeenProcessedElsewhere() {
        queue.backedOut.add("m");
        queue.putBackedOut("m");
        queue.inhibit(true);
        owed.owe(MESSAGE, Reason.OUTAGE, true);
        worker.runDue();

        queue.clear();
        queue.inhibit(false);
        runFor(2);

        assertThat(queue.backedOut).containsExactly("m");
        assertThat(owed.problem()).isEmpty();
    }

    @Test
    void aMessageInDoubtIsLookedForLessAndLessOftenForTenMinutes() {
        owed.owe(MESSAGE, Reason.OUTAGE, false);
        runFor(590);
        assertThat(rounds).isEqualTo(24);
        assertThat(owed.owes(MESSAGE)).isTrue();

        queue.putBackedOut("m");
        worker.close();

        assertThat(queue.putBacks()).isEqualTo(1);
        owed.owe(MESSAGE, Reason.OUTAGE, false);
        assertThat(owed.work()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"OUTAGE, 1", "GIVES_WAY, 0", "SHUTDOWN, 0"})
    void aRefusalIsLoggedOnceAndOnlyAnOutageKeepsItsDebt(Reason reason, int putBacks) {
        queue.putBackedOut("m");
        queue.inhibit(true);
        owed.owe(MESSAGE, reason, false);
        runFor(1000);

        queue.inhibit(false);
        runFor(1);

        assertThat(refusals).containsExactly("MQRC_PUT_INHIBITED");
        assertThat(queue.putBacks()).isEqualTo(putBacks);
    }

    @Test
    void aLostConnectionLosesNoDebt() {
        queue.putBackedOut("m");
        reachable = false;
        owed.owe(MESSAGE, Reason.OUTAGE, false);
        runFor(8);
        assertThat(rounds).isEqualTo(4);
        assertThat(owed.problem()).endsWith("MQRC_CONNECTION_BROKEN");

        reachable = true;
        runFor(8);

        assertThat(queue.putBacks()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 5"})
    void theDebtOfAShutdownEndsSoonIfItCannotBePaid(boolean opens, int looks) {
        reachable = opens;
        owed.owe(MESSAGE, Reason.SHUTDOWN, true);

        runFor(20);

        assertThat(owed.isEmpty()).isTrue();
        assertThat(rounds).isEqualTo(looks);
    }

    @Test
    void aMessageThatAnotherServerHasPutBackIsLeftAlone() {
        queue.put("m");
        owed.owe(MESSAGE, Reason.OUTAGE, true);

        worker.runDue();

        assertThat(queue.putBacks()).isZero();
        assertThat(owed.isEmpty()).isTrue();
    }

    @Test
    void aShutdownWaitsUntilANewDebtHasBeenLookedAt() {
        owed.owe(MESSAGE, Reason.SHUTDOWN, true);
        Thread shutdown = new Thread(() -> owed.awaitWorkers(Duration.ofDays(1)));
        shutdown.setDaemon(true);
        shutdown.start();
        await().until(() -> shutdown.getState() == Thread.State.TIMED_WAITING);

        worker.runDue();

        await().until(() -> !shutdown.isAlive());
    }
}
