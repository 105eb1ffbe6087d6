// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.runtime.Fault.bare;

import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;

/** A port with retryFor=300 in virtual time. Messages named "bad" always fail, and those named "free" never do. */
@ExtendWith(QuietPortLog.class)
abstract class RetryForFixture {

    static final Throwable KNOWN = bare(new IllegalStateException(new ConnectException("Connection refused")));
    static final Throwable UNKNOWN = bare(new IllegalStateException("503"));
    static final Throwable PAGE = bare(new NumberFormatException("<html>Back in five minutes"));

    Throwable outage;
    Throwable poison = UNKNOWN;
    private int sent;

    static Stream<Throwable> causes() {
        return Stream.of(KNOWN, UNKNOWN, PAGE, SimulatedQueue.ROLLBACK_ONLY);
    }

    SimulatedQueue queue(int threshold, boolean wrapped, String... more) {
        return new SimulatedQueue(threshold, wrapped,
                id -> id.startsWith("bad") ? poison : id.startsWith("free") ? null : outage,
                Stream.concat(Stream.of("retryFor", "300"), Stream.of(more)).toArray(String[]::new));
    }

    SimulatedQueue unordered(String... more) {
        return queue(0, false, Stream.concat(Stream.of("keepOrder", "false"), Stream.of(more)).toArray(String[]::new));
    }

    SimulatedQueue ordered(String... more) {
        return queue(0, false, more);
    }

    static List<String> ids(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    /** Lets time pass while a message succeeds in each second. */
    void flow(SimulatedQueue queue, int seconds) {
        for (int second = 0; second < seconds; second++) {
            queue.put("free-" + sent++);
            queue.runFor(1);
        }
    }

    static boolean isPaused(SimulatedQueue queue) {
        return queue.port().outages().status().isPresent();
    }

    static Duration failedFor(SimulatedQueue queue) {
        return queue.port().waiting().first(1).get(0).failedFor();
    }
}
