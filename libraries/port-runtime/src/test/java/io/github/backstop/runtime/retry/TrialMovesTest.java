// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.fail;
import static io.github.backstop.runtime.retry.Examples.key;
import static io.github.backstop.runtime.retry.Examples.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The moves that an operator orders while the port is paused. */
class TrialMovesTest {

    private final FailureRecord record = Examples.timedRecord(() -> 0);
    private final Trial trial = new FlowTrial(
            new Trial.Plan(1, suspect("first", Blame.UNKNOWN), 1, record.policy()), record, Object::new);

    private void orderMove(String id) {
        fail(record, id, 1, 0);
        record.moveNext(key(id), Verdict.Move.because("ordered"));
        record.states().hurry(id);
    }

    private List<Choice> next() {
        return trial.next("queue", (after, most) -> List.of()).orElse(List.of());
    }

    @Test
    void theyUseUpNeitherTheStepsNorTheTimeOfAnAttempt() {
        for (int number = 0; number < 40; number++) {
            orderMove("m" + number);
        }
        for (int number = 0; number < 40; number++) {
            assertThat(next()).containsExactly(Choice.withId("m" + number, 0));
            assertThat(trial.pollProgress()).isEqualTo(number > 0);
            assertThat(trial.pollProgress()).isFalse();
            record.left(key("m" + number).text());
        }
        assertThat(next()).startsWith(Choice.withId("first", 0));
    }

    @Test
    void aMessageThatHasGoneOrStaysHoldsUpNoOther() {
        List.of("gone", "stays", "last").forEach(this::orderMove);

        next();
        trial.noMessage();
        next();

        assertThat(next()).containsExactly(Choice.withId("last", 0));
        assertThat(record.states().hurried()).containsExactly("stays", "last");
    }
}
