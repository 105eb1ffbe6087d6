// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The time that an ordered port has waited at a message survives a restart. */
class SavedWaitTest extends RetryForFixture {

    private static final Path FIXTURE = Path.of("src/test/resources/waits/format-1.wait");

    @TempDir
    Path directory;

    private SimulatedQueue saving(SimulatedQueue queue) {
        queue.directory = Optional.of(directory);
        queue.restartServer();
        return queue;
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "1, true"})
    void frequentRestartsDoNotHoldUpTheQueueForEver(int poisonMessages, boolean wrapped) {
        SimulatedQueue queue = saving(queue(0, wrapped));
        queue.put("bad", poisonMessages);
        queue.put("free");

        int seconds = 0;
        for (; queue.processed.isEmpty() && seconds < 3000; seconds += 130) {
            queue.runFor(130);
            queue.restartServer();
        }

        assertThat(seconds).isBetween(300 * poisonMessages, 450 * poisonMessages);
        assertThat(queue.backedOut).isEqualTo(ids("bad", poisonMessages));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void timeInWhichThePortWasDownDoesNotCount() {
        SimulatedQueue queue = saving(ordered());
        queue.put("bad");
        queue.runFor(63);

        queue.port().close();
        queue.time.advance(Duration.ofHours(5));
        queue.restartServer();
        queue.settle();

        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(63));
    }

    @Test
    void anOutageMovesNothingHoweverOftenThePortRestarts() {
        SimulatedQueue queue = saving(ordered());
        outage = UNKNOWN;
        queue.put("good", 8);
        for (int starts = 0; starts < 30; starts++) {
            queue.runFor(130);
            queue.restartServer();
        }

        outage = null;
        queue.settle();

        assertThat(queue.processed).isEqualTo(ids("good", 8));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aMessageThatWasSentAgainMeanwhileGetsItsWholeTime() {
        SimulatedQueue queue = saving(ordered());
        queue.put("bad");
        queue.runFor(250);

        queue.model.clear();
        queue.put("bad");
        queue.restartServer();
        queue.runFor(15);

        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(15));
    }

    @Test
    void aPortWithFlowSavesNothing() {
        SimulatedQueue queue = saving(unordered());
        queue.put("bad");
        flow(queue, 20);

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theFirstFormatOpens() throws IOException {
        assertThat(timeAfterAStartWith(Files.readString(FIXTURE))).isEqualTo(Duration.ofSeconds(63));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1\n63000\n", "1\n-5\n7\nbad\n\n", "1\n99999999999999999999\n7\nbad\n\n"})
    void aDamagedFileBeginsTheWaitAgain(String text) throws IOException {
        assertThat(timeAfterAStartWith(text)).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    private Duration timeAfterAStartWith(String file) throws IOException {
        Files.writeString(directory.resolve("any.wait"), file);
        SimulatedQueue queue = saving(ordered());
        queue.put("bad");
        for (int backouts = 0; backouts < 7; backouts++) {
            queue.model.rollBackElsewhere("bad");
        }
        queue.settle();
        return failedFor(queue);
    }
}
