// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.NOON;
import static io.github.backstop.runtime.retry.Examples.key;
import static io.github.backstop.runtime.retry.Examples.suspect;
import static io.github.backstop.runtime.retry.Examples.timing;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureRecordTest {

    private static final MessageKey MESSAGE = key("m");
    private static final Verdict.Move MOVE = new Verdict.Move(1, "");

    private long now;
    private int debts;
    private final FailureRecord record = new FailureRecord(() -> now, () -> Examples.NOON, () -> debts++,
            new CrashNotes(Optional.empty(), new AtomicLong(), () -> now, (file, cause) -> { }),
            new FailureRecord().waits());

    private void failed(String id, int delivery) {
        record.failed(new FailedDelivery(id, delivery, FailureCause.NONE, NOON.plusSeconds(delivery)));
        record.states().record(key(id), count -> count.failed(delivery, delivery));
    }

    @Test
    void aMessageThatIsSentAgainStartsAnew() {
        failed("m", 1);
        failed("m", 2);
        assertThat(record.current("m").orElseThrow().times()).hasSize(2);
        assertThat(record.mayHaveLeft(MESSAGE)).isFalse();
        record.left("m");
        assertThat(record.mayHaveLeft(MESSAGE)).isTrue();
        assertThat(record.current("m")).isEmpty();
        assertThat(record.states().hasId("m")).isFalse();
        failed("m", 1);
        assertThat(record.current("m").orElseThrow().times()).containsExactly(NOON.plusSeconds(1));
    }

    @Test
    void aMoveIsDueOnlyAfterTheDeliveryThatDecidedIt() {
        assertThat(record.hasPendingMoves()).isFalse();
        record.scheduleMove("m", 2, MOVE);
        assertThat(record.hasPendingMoves()).isTrue();
        assertThat(record.pendingMove("m", 2)).isEmpty();
        assertThat(record.pendingMove("m", 3)).contains(MOVE);
    }

    @Test
    void aPendingMoveEndsWithItsEntry() {
        record.scheduleMove("due", 0, MOVE);
        for (int number = 0; number < MessageStates.MAX_MESSAGES; number++) {
            assertThat(record.mayHaveLeft(key("due"))).isTrue();
            record.states().record(key("m" + number), count -> count);
        }
        assertThat(record.hasPendingMoves()).isFalse();
    }

    @Test
    void theLastThousandMovesAreRemembered() {
        for (int number = 0; number <= 1000; number++) {
            failed("gone" + number, 1);
            record.left("gone" + number);
        }
        assertThat(Stream.of("gone0", "gone1").map(id -> record.mayHaveLeft(key(id)))).containsExactly(false, true);
    }

    @Test
    void aMessageThatIsToBeMovedIsNotPutBack() {
        record.owePutBack(MESSAGE, 1);
        assertThat(debts).isEqualTo(1);
        record.moveNext(MESSAGE, MOVE);
        assertThat(record.putBacks().owes(MESSAGE)).isFalse();
    }

    @Test
    void aPutBackHidesACrashOnlyIfThePortHasNotSeenTheFailure() {
        failed("m", 1);
        record.owePutBack(MESSAGE, 1);
        record.owePutBack(key("unseen"), 1);
        assertThat(Stream.of("m", "unseen").map(record.crashes()::suspects)).containsExactly(false, true);
    }

    @Test
    void aFreshMessageNeedsNoPutBack() {
        record.judgeBy(timing(1));
        assertThat(record.needsPutBack(0)).isFalse();
        assertThat(record.needsPutBack(1)).isTrue();
    }

    @Test
    void aBrowsedMessageIsKnownByTheTraitsThatBothViewsHave() {
        MessageKey seen = new MessageKey("m", Fingerprint.of(Map.of("time", "1", "body", "a")));
        MessageKey browsed = new MessageKey("m", Fingerprint.of(Map.of("time", "1")));
        record.states().record(seen, count -> count.failed(1, 1));
        assertThat(record.states().matching(browsed)).contains(seen);
        assertThat(record.states().matching(new MessageKey("m", Fingerprint.of(Map.of("time", "2"))))).isEmpty();
        assertThat(record.isRecounted(browsed)).isFalse();
        record.states().record(seen, count -> count.recounted(0));
        assertThat(record.isRecounted(browsed)).isTrue();
    }

    @Test
    void messagesThatShareAnIdAreForgottenOneByOne() {
        MessageKey twin = new MessageKey("m", Fingerprint.of(Map.of("time", "2")));
        record.states().failed(suspect("m", Blame.UNKNOWN), "cause", 0, true);
        record.states().record(twin, count -> count);
        record.states().missed("m");
        assertThat(record.states().waiting()).as("the twin may be the one that was missed").hasSize(1);
        record.states().end(twin.text());
        assertThat(record.states().withId("m")).containsExactly(MESSAGE);
        record.states().missed("m");
        assertThat(record.states().waiting()).isEmpty();
        record.states().end(MESSAGE.text());
        assertThat(record.states().hasId("m")).isFalse();
    }

    @Test
    void aPutBackShowsUntilTheNextFailure() {
        assertThat(FailureCount.NONE.wasPutBack()).isFalse();
        assertThat(FailureCount.NONE.putBack().wasPutBack()).isTrue();
        assertThat(FailureCount.NONE.putBack().failed(2, 1).wasPutBack()).isFalse();
    }

    @Test
    void aLaterDebtSurvivesTheWorkOnAnEarlierOne() {
        PutBacks owed = record.putBacks();
        owed.owe(MESSAGE, PutBacks.Reason.GIVES_WAY, false);
        PutBacks.Debt earlier = owed.debts().get(0);
        owed.owe(MESSAGE, PutBacks.Reason.OUTAGE, false);
        owed.update(earlier.refused("MQRC_Q_FULL", 0));
        assertThat(owed.settle(earlier)).isFalse();
        owed.restore(earlier);
        assertThat(owed.debts()).extracting(PutBacks.Debt::reason).containsExactly(PutBacks.Reason.OUTAGE);
        assertThat(debts).as("each time, the timer is told").isEqualTo(3);
    }
}
