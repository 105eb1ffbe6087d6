// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which failures of a port that has committed nothing fail the check. */
class FailureFindingsTest extends RetryForFixture {
    private static String rule(SimulatedQueue queue) {
        return FailureFindings.ofDeliveries("port", queue.port()).orElseThrow().rule();
    }

    @ParameterizedTest
    @CsvSource({"BEFORE_PREPARE, MESSAGES_FAIL", "PREPARE_REFUSED, NOTHING_COMMITS"})
    void oneMessageMayFailAtItsFlushButNotAtThePrepare(CommitFailure failure, String rule) {
        SimulatedQueue queue = ordered();
        queue.slow.put("bad", Duration.ofSeconds(1));
        queue.put("bad");
        queue.settle();
        queue.port().reportFailure("bad", failure.cause("it failed", FailureCause.NONE));
        queue.runFor(1);
        assertThat(rule(queue)).isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource({"10, true, NOTHING_COMMITS", "2, true, NOTHING_COMMITS", "1, true, MESSAGES_FAIL",
        "1, false, NOTHING_COMMITS"})
    void anOrderedPortFailsUnlessItsMessageIsKnownToBeAlone(int messages, boolean depthIsKnown, String rule) {
        SimulatedQueue queue = ordered();
        queue.model.depthIsKnown = depthIsKnown;
        outage = UNKNOWN;
        queue.put("good", messages);

        for (int starts = 0; starts < 3; starts++) {
            for (int second = 0; second < 10; second++) {
                queue.runFor(1);
                assertThat(rule(queue)).isEqualTo(rule);
            }
            queue.restartServer();
        }
    }

    @Test
    void itAlsoFailsWhileTheFirstDeliveryAfterARestartIsRunning(@TempDir Path directory) {
        SimulatedQueue queue = ordered();
        queue.directory = Optional.of(directory);
        queue.restartServer();
        outage = UNKNOWN;
        queue.put("good", 3);
        queue.runFor(5);
        queue.slow.put("good0", Duration.ofSeconds(30));

        queue.restartServer();
        queue.runFor(10);
        assertThat(rule(queue)).isEqualTo("NOTHING_COMMITS");

        outage = null;
        queue.runFor(30);
        assertThat(FailureFindings.ofDeliveries("port", queue.port())).isEmpty();
    }

    @Test
    void poisonAfterACommitPasses() {
        SimulatedQueue queue = ordered();
        List.of("free", "bad", "good").forEach(queue::put);
        queue.runFor(10);

        assertThat(FailureFindings.ofDeliveries("port", queue.port())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 6"})
    void anOutageCountsUntilAnotherServerHasProcessedItsMessages(String keepOrder, int messages) {
        SimulatedQueue queue = queue(0, false, "keepOrder", keepOrder);
        outage = KNOWN;
        queue.put("good", messages);
        for (int second = 0; second < 120; second++) {
            queue.runFor(1);
            assertThat(rule(queue)).isEqualTo("NOTHING_COMMITS");
        }
        queue.model.clear();
        queue.runFor(900);
        assertThat(rule(queue)).isEqualTo("MESSAGES_FAIL");
    }
}
