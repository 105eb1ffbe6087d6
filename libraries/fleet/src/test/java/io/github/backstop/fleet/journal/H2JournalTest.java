// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class H2JournalTest extends JournalContract {

    @Override
    Store store() {
        return new H2Store(directory, false);
    }

    @Override
    void restoreVersion1() throws IOException {
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("version-1.mv.db.gz"))) {
            Files.copy(in, directory.resolve("journal.mv.db"));
        }
    }

    @Test
    void readsASpoolOfVersion1AndCountsATornLine() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("version-1.spool1")) {
            Files.copy(in, directory.resolve("a.spool1"));
        }
        Files.writeString(directory.resolve("b.spool1"), "kind,EVENT,at,2026-01-01T00%3A00%3A00Z,text,tor");

        assertThat(console.deploy().texts()).hasSize(5).endsWith("deleted", "stopped", "moved", "no stock");
        assertThat(console.journal.status().dropped()).isEqualTo(1);
    }

    @Test
    void readsTheIdOfACopyFromASpool() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("copy.spool1")) {
            Files.copy(in, directory.resolve("a.spool1"));
        }

        assertThat(console.deploy().texts()).isEmpty();
        assertThat(console.journal.laterIds("ID:1")).containsExactly("ID:2");
    }

    @Test
    void leavesADamagedFileAsItIs() throws IOException {
        String garbage = "not a database ".repeat(1000);
        Path file = Files.writeString(directory.resolve("journal.mv.db"), garbage);

        assertThat(console.deploy().journal.status().problem()).contains("journal.mv.db");
        assertThat(file).hasContent(garbage);
    }

    @Test
    void anInterruptedRequestDoesNotCloseTheFile() {
        console.ports.failed(TestConsole.key(1), 1, "before");
        console.deploy().restart();
        Thread.currentThread().interrupt();
        try {
            console.journal.retain(List.of(TestConsole.key(1)));
        } finally {
            Thread.interrupted();
        }
        console.ports.failed(TestConsole.key(2), 1, "after");

        assertThat(console.journal.flush()).isTrue();
        assertThat(console.texts()).containsExactly("after", "before");
    }

    @Test
    void anotherProcessKeepsItsFileUntilItIsKilled() throws Exception {
        Process other = start(OtherServer.class);
        try {
            assertThat(other.inputReader().lines().anyMatch("written"::equals)).isTrue();
            assertThat(console.deploy().journal.status().problem()).contains("in use by another process");
            try (TestConsole micro = new TestConsole("micro", new H2Store(directory, true), directory)) {
                assertThat(micro.deploy().written().status().store()).endsWith("journal-2.mv.db");
            }
        } finally {
            other.destroyForcibly().waitFor();
        }

        assertThat(console.texts()).containsExactly("before the crash");
    }

    /** Needs Linux's prlimit. */
    @Test
    @Tag("external")
    void aFileThatCannotGrowLosesNothingOnceThereIsRoom() throws Exception {
        Process full = start(FullDisk.class);
        String output = full.inputReader().lines().collect(Collectors.joining("\n"));
        assertThat(full.waitFor()).as(output).isZero();

        assertThat(console.deploy().texts()).hasSize(900).doesNotHaveDuplicates();
    }

    private Process start(Class<?> main) throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), main.getName(),
                directory.toString()).redirectErrorStream(true).start();
    }

    /** Limits the size of its own files for a while. */
    static final class FullDisk {
        public static void main(String[] arguments) throws Exception {
            Waits.setDefaults();
            Path directory = Path.of(arguments[0]);
            try (TestConsole console = new TestConsole("full", new H2Store(directory, false), directory).deploy()) {
                limit("100000");
                IntStream.range(0, 900).forEach(i -> console.ports.failed(TestConsole.key(i), 1, "no " + i));
                await().until(() -> !console.journal.status().available());
                limit("unlimited");
                console.written();
            }
        }

        private static void limit(String bytes) throws Exception {
            assertThat(new ProcessBuilder("prlimit", "--pid=" + ProcessHandle.current().pid(), "--fsize=" + bytes + ":")
                    .start().waitFor()).isZero();
        }
    }

    /** Writes one entry and waits to be killed. */
    static final class OtherServer {
        public static void main(String[] arguments) throws IOException {
            Waits.setDefaults();
            Path directory = Path.of(arguments[0]);
            TestConsole console = new TestConsole("other", new H2Store(directory, false), directory);
            console.ports.failed(TestConsole.key(1), 1, "before the crash");
            console.deploy();
            System.out.println("written");
            System.in.read();
        }
    }
}
