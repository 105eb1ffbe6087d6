// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.server.AdapterLog;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {
    private static final String LOGGER = "repeated";

    private final AdapterLog log = new AdapterLog(LOGGER);
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final RepeatedWarnings warnings = new RepeatedWarnings((delay, task) -> {
        timers.add(task);
        return () -> timers.remove(task);
    });

    @AfterEach
    void close() {
        log.close();
    }

    private void write(int times, Level level, String pattern) {
        for (int i = 0; i < times; i++) {
            warnings.log(System.getLogger(LOGGER), level, pattern.replace("#", String.valueOf(i)));
        }
    }

    @Test
    void aLineIsCountedOnceAMinuteUntilItEnds() {
        write(10, Level.WARNING, "no bean");
        timers.remove().run();
        write(5, Level.WARNING, "no bean");
        timers.remove().run();
        timers.remove().run();
        assertThat(timers).isEmpty();
        write(1, Level.WARNING, "no bean");

        assertThat(log.lines()).containsExactly("no bean", "no bean", "no bean",
                "no bean (repeated 7 more times within 60 s)", "no bean (repeated 5 more times within 60 s)",
                "no bean");
    }

    @Test
    void anIdentityHashMakesNoNewLineAndAFlushLeavesNoTimer() {
        write(5, Level.ERROR, "Endpoint@1f# failed");

        warnings.flush();

        assertThat(log.lines()).hasSize(4).endsWith("Endpoint@1f0 failed (repeated 2 more times within 60 s)");
        assertThat(timers).isEmpty();
    }

    @Test
    void linesThatDifferAndInformationAreAllWritten() {
        write(10, Level.WARNING, "message ID:# cannot be parsed");
        write(10, Level.INFO, "started");

        assertThat(log.lines()).hasSize(20);
    }
}
