// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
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

    static Stream<Integer> seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 6)).boxed();
    }

    /** Each message leaves when the port has been up for its retryFor: not before, and within one further run. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void withAnyRestartsTheQueueDrainsInThePortsOwnTime(int seed) {
        Random random = new Random(seed);
        int poisonMessages = 1 + seed % 3;
        int longestRun = seed % 2 == 0 ? 10 : 100;
        String delay = random.nextBoolean() ? "1000" : "60000";
        SimulatedQueue queue = saving(queue(0, seed % 4 == 3, "redeliveryDelay", delay));
        queue.put("bad", poisonMessages);
        queue.put("free", 3);

        int up = 0;
        while (queue.processed.isEmpty() && up < 3000) {
            for (int left = 1 + random.nextInt(longestRun); left > 0 && queue.processed.isEmpty(); left--, up++) {
                queue.runFor(1);
            }
            restart(queue, random.nextBoolean(), Duration.ofSeconds(random.nextInt(5000)));
        }
        queue.settle();

        assertThat(up).isBetween(300 * poisonMessages, (300 + Math.min(longestRun, 61)) * poisonMessages);
        assertThat(queue.backedOut).isEqualTo(ids("bad", poisonMessages));
        assertThat(queue.processed).isEqualTo(ids("free", 3));
        assertThat(directory).isEmptyDirectory();
    }

    private static void restart(SimulatedQueue queue, boolean killed, Duration down) {
        if (killed) {
            queue.killServer(down);
            return;
        }
        queue.port().close();
        queue.settle();
        queue.time.advance(down);
        queue.restartServer();
    }

    /** The last failure before the restart is at 63 seconds. */
    @ParameterizedTest
    @CsvSource({"false, 100500", "true, 100000"})
    void allTheTimeThatThePortWaitedCountsAndNoneThatItWasDown(boolean killed, long millis) {
        SimulatedQueue queue = saving(ordered());
        queue.put("bad");
        queue.runFor(100);
        queue.time.advance(Duration.ofMillis(500));

        restart(queue, killed, Duration.ofHours(5));
        queue.settle();

        assertThat(failedFor(queue)).isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void anOperatorsStopKeepsTheTimeUntilThen() {
        SimulatedQueue queue = saving(ordered());
        queue.put("bad");
        queue.runFor(100);

        queue.port().stop();
        queue.runFor(1000);
        queue.port().start();
        queue.settle();

        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(100));
    }

    @Test
    void theSlowDeliveriesAfterARestartCountForTheNextMessageToo() {
        SimulatedQueue queue = saving(ordered());
        queue.takes = name -> Duration.ofSeconds(name.startsWith("bad") ? 10 : 0);
        queue.put("bad", 2);
        queue.put("free");

        int up = 0;
        for (; queue.processed.isEmpty() && up < 3000; up += 50) {
            queue.runFor(50);
            queue.restartServer();
        }

        assertThat(up).isBetween(600, 700);
    }

    @Test
    void aMessageThatWasSentAgainAfterOneFailureGetsItsWholeTime() {
        SimulatedQueue queue = saving(ordered("redeliveryDelay", "60000"));
        queue.put("bad");
        queue.runFor(50);

        queue.model.clear();
        queue.put("bad");
        queue.restartServer();
        queue.settle();

        assertThat(failedFor(queue)).isZero();
    }

    @Test
    @Tag("slow")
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
