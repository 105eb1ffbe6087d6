// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops that begin while a delivery fails, as an error handler's or a circuit breaker's do. */
@SuppressWarnings("FutureReturnValueIgnored") // the simulated queue does the port's work
class RetryForStopsTest extends RetryForFixture {
    private SimulatedQueue queue;
    private int failures;

    private void open(boolean keepOrder, boolean byApplication, IntPredicate stopsAtFailure) {
        queue = new SimulatedQueue(0, id -> {
            if (!id.startsWith("bad")) {
                return null;
            }
            boolean stops = stopsAtFailure.test(++failures);
            if (stops && byApplication) {
                queue.port().hold();
            } else if (stops) {
                queue.port().stop();
            }
            return UNKNOWN;
        }, "retryFor", "300", "keepOrder", String.valueOf(keepOrder));
        queue.put("bad");
    }

    /** Starts the port after each stop, and returns the warnings. The history is too short to be read only once. */
    private Set<String> restartFor(int seconds) {
        Set<String> warnings = new LinkedHashSet<>();
        for (int second = 0; second < seconds; second += 5) {
            flow(queue, 5);
            queue.port().history().stream().map(Object::toString).filter(line -> line.contains("BSTP1743W"))
                    .forEach(warnings::add);
            if (queue.port().state().kind() == PortState.Kind.STOPPED) {
                queue.port().start();
            }
        }
        return warnings;
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void theStopDoesNotCount(boolean keepOrder, boolean byApplication) {
        open(keepOrder, byApplication, failure -> failure == 1);
        queue.runFor(400);
        queue.port().start();
        flow(queue, 20);

        assertThat(queue.backedOut).isEmpty();
        assertThat(failedFor(queue)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "true, 2", "false, 1", "false, 2"})
    void stopsThatKeepAMessageFromBeingMovedGetOneWarning(boolean keepOrder, int failuresPerStop) {
        open(keepOrder, true, failure -> failure % failuresPerStop == 0);
        queue.put("bad too");

        assertThat(restartFor(600)).singleElement().asString().contains("message bad", "will not be moved");
        assertThat(queue.backedOut).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true, 3, 99", "false, true, 3, 99", "true, true, 1, 2", "true, false, 1, 5"})
    void otherStopsGetNone(boolean keepOrder, boolean byApplication, int failuresPerStop, int lastFailure) {
        open(keepOrder, byApplication, failure -> failure % failuresPerStop == 0 && failure <= lastFailure);

        assertThat(restartFor(1500)).isEmpty();
        assertThat(queue.backedOut).containsExactly("bad");
    }
}
