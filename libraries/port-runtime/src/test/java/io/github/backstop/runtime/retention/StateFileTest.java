// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.StoppedBy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00.123456Z");

    @TempDir
    private Path directory;

    private StateFile file(String port) {
        return new StateFile(directory.resolve("made"), port);
    }

    /** Never change this file. */
    @Test
    void readsTheMessageOfAStopAsTheFirstReleaseWithItHasSavedIt() {
        assertThat(new StateFile(Path.of("src/test/resources/stop-with-message-1"), "LP.ORDERS").recall())
                .map(LeftState::message).contains(new LeftState.Message("ID:414d51", true));
    }

    @Test
    void whatIsRememberedIsRecalledByAnotherOneOfThePort() {
        LeftState left = new LeftState(StoppedBy.POISON, NOW, "3 failed deliveries = too many: caf\u00e9\nsecond line");
        file("orders").remember(new LeftState(null, NOW, ""));
        file("orders").remember(left);

        assertThat(file("orders").recall()).contains(left);
        assertThat(file("other").recall()).isEmpty();
    }

    @Test
    void aStartedPortIsRememberedAsStarted() {
        file("orders").remember(new LeftState(null, NOW, ""));

        assertThat(file("orders").recall()).hasValueSatisfying(left -> assertThat(left.isStarted()).isTrue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop#jar/Orders", "..", "a:b*c?", "LP.ORDERS", "\u00fcber", "%2F", "a b", "x\\y"})
    void anyNameOfAPortIsAFileOfItsOwnInTheDirectory(String port) throws IOException {
        file(port).remember(new LeftState(StoppedBy.OPERATOR, NOW, port));
        file(port + "2").remember(new LeftState(null, NOW, ""));

        assertThat(file(port).recall()).hasValueSatisfying(left -> assertThat(left.reason()).isEqualTo(port));
        try (Stream<Path> files = Files.list(directory.resolve("made"))) {
            assertThat(files).hasSize(2);
        }
        assertThat(StateFile.fileName(port)).matches("[A-Za-z0-9._%-]+");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "state=STOPPED", "state=STOPPED\nstoppedBy=NOBODY\nsince=2026-01-01T00:00:00Z",
        "state=STOPPED\nstoppedBy=POISON\nsince=yesterday", "\\u12"})
    void aFileThatCannotBeReadCountsAsNone(String content) throws IOException {
        Files.createDirectories(directory.resolve("made"));
        Files.writeString(directory.resolve("made").resolve("orders.properties"), content);

        assertThat(file("orders").recall()).isEmpty();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs POSIX symbolic links")
    void aFileThatCannotBeReachedIsNotTakenForMissing() throws IOException {
        Files.createSymbolicLink(directory.resolve("made"), directory.resolve("made"));
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("io.github.backstop.port");
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            assertThat(file("orders").recall()).isEmpty();
        } finally {
            log.setFilter(null);
        }
        assertThat(lines).singleElement().asString().startsWith("BSTP0030W");
    }

    @Test
    void anOversizeFileIsNotRead() throws IOException {
        Path made = Files.createDirectories(directory.resolve("made"));
        try (RandomAccessFile sparse = new RandomAccessFile(made.resolve("orders.properties").toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }

        assertThat(file("orders").recall()).isEmpty();
    }

    @Test
    void aDirectoryThatCannotBeMadeKeepsNoPortFromWorking() throws IOException {
        Files.writeString(directory.resolve("made"), "a file");

        file("orders").remember(new LeftState(null, NOW, ""));

        assertThat(file("orders").recall()).isEmpty();
    }
}
