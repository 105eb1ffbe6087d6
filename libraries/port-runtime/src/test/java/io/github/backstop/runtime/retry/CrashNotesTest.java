// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.runtime.retry.CrashNotes.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each new {@link CrashNotes} on the same directory stands for a JVM after a crash. */
class CrashNotesTest {

    private static final MessageKey KILLER = new MessageKey("ID:01", Fingerprint.of(Map.of("text", "kills")));
    private static final MessageKey NEIGHBOUR = new MessageKey("ID:02", Fingerprint.NONE);

    private final Path directory;
    private final List<Path> troubles = new ArrayList<>();
    private long now;

    CrashNotesTest(@TempDir Path parent) {
        directory = parent.resolve("port");
    }

    private CrashNotes start() {
        return start(directory, new AtomicLong(Long.MIN_VALUE));
    }

    private CrashNotes start(Path in, AtomicLong turn) {
        return new CrashNotes(Optional.of(in), turn, () -> now, (file, cause) -> troubles.add(file));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void aMessageIsMovedAfterThreeCrashesAndThenForgotten() throws IOException {
        for (int crash = 0; crash < 3; crash++) {
            assertThat(start().begin("delivery", KILLER)).isEqualTo(Decision.DELIVER);
        }
        CrashNotes notes = start();

        assertThat(notes.suspects("ID:01")).isTrue();
        assertThat(notes.begin("delivery", KILLER)).isEqualTo(Decision.MOVE);
        assertThat(notes.begin("twin", new MessageKey("ID:01", Fingerprint.NONE))).isEqualTo(Decision.DELIVER);
        notes.end("twin");
        assertThat(notes.suspects("ID:01")).isTrue();
        notes.left(KILLER);
        assertThat(notes.suspects("ID:01")).isFalse();
        assertThat(files()).isEmpty();
        assertThat(troubles).isEmpty();
    }

    /** As System.exit(SpringApplication.exit(context)) does. A container may finish its stop on another thread. */
    @Test
    void aDeliveryThatStopsItsApplicationCountsAsACrash() {
        for (int exit = 0; exit < 3; exit++) {
            CrashNotes notes = start();
            notes.begin("delivery", KILLER);
            notes.applicationStops();
            CompletableFuture.runAsync(notes::applicationStops).join();
        }

        assertThat(start().begin("delivery", KILLER)).isEqualTo(Decision.MOVE);
    }

    @Test
    void anOrderlyStopNeitherAddsACrashNorErasesOne() {
        for (int crash = 0; crash < 3; crash++) {
            CrashNotes stopped = start();
            assertThat(stopped.begin("delivery", KILLER)).isEqualTo(Decision.DELIVER);
            CompletableFuture.runAsync(stopped::applicationStops).join();
            assertThat(start().begin("delivery", KILLER)).isEqualTo(Decision.DELIVER);
        }

        assertThat(start().begin("delivery", KILLER)).isEqualTo(Decision.MOVE);
    }

    @Test
    void aDeliveryThatReturnsAfterAStopLeavesNoNote() throws IOException {
        start().begin("delivery", KILLER);
        CrashNotes notes = start();
        notes.begin("delivery", KILLER);
        notes.applicationStops();
        notes.end("delivery");

        assertThat(files()).isEmpty();
    }

    @Test
    void suspectsOfAllPortsTakeTurnsOfAtMostFiveMinutes() {
        Path other = directory.resolveSibling("other");
        AtomicLong before = new AtomicLong(Long.MIN_VALUE);
        assertThat(start(directory, before).begin("a", KILLER)).isEqualTo(Decision.DELIVER);
        assertThat(start(other, before).begin("b", NEIGHBOUR)).isEqualTo(Decision.DELIVER);
        AtomicLong turn = new AtomicLong(Long.MIN_VALUE);
        CrashNotes one = start(directory, turn);
        CrashNotes two = start(other, turn);

        assertThat(two.begin("b", NEIGHBOUR)).isEqualTo(Decision.DELIVER);
        now += 299_999;
        assertThat(one.begin("a", KILLER)).isEqualTo(Decision.WAIT);
        now++;
        assertThat(one.begin("a", KILLER)).isEqualTo(Decision.DELIVER);
        two.end("b");
        assertThat(turn).as("the turn of another").hasValue(600_000);
        one.end("a");
        assertThat(turn).hasValue(Long.MIN_VALUE);
    }

    @Test
    void aFileOfVersionOneIsRead() throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("any.delivery"), "1\n3\nID:02\n\n");

        assertThat(start().begin("delivery", NEIGHBOUR)).isEqualTo(Decision.MOVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1\n3\nID:02", "2\n3\nID:02\n\n", "1\nmany\nID:02\n\n", "old"})
    void aDamagedOrOldFileBlamesNoMessage(String text) throws IOException {
        Files.createDirectories(directory);
        Path file = Files.writeString(directory.resolve("any.delivery"), text.equals("old") ? "1\n3\nID:02\n\n" : text);
        if (text.equals("old")) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(8))));
        }
        Path foreign = Files.writeString(directory.resolve("notes.txt"), "");

        assertThat(start().suspects("ID:02")).isFalse();
        assertThat(files()).containsExactly(foreign);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs POSIX's error for a path through a file")
    void aDirectoryThatCannotBeUsedIsReportedAndStopsNoDelivery() throws IOException {
        Files.writeString(directory, "a file");

        CrashNotes notes = start();

        assertThat(notes.begin("delivery", KILLER)).isEqualTo(Decision.DELIVER);
        notes.end("delivery");
        assertThat(troubles).containsExactly(directory, directory, directory);
    }

    @Test
    void theLastThousandMessagesThatAPutBackHidAreSuspects() {
        CrashNotes notes = start();

        IntStream.rangeClosed(0, 1000).forEach(number -> notes.hidden("ID:" + number));

        assertThat(notes.suspects("ID:0")).isFalse();
        assertThat(notes.suspects("ID:1")).isTrue();
    }
}
