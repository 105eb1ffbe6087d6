// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir
    private Path directory;
    private Path file;
    private Path draft;

    @BeforeEach
    void writeOldFile() throws IOException {
        file = Files.writeString(directory.resolve("file"), "old");
        draft = directory.resolve("draft");
    }

    @Test
    void aFailureLeavesTheOldFileAndNoDraft() {
        assertThatIOException().isThrownBy(() -> DurableFiles.write(file, draft, out -> {
            out.write('n');
            throw new IOException("No space left on device");
        }));

        assertThat(file).hasContent("old");
        assertThat(draft).doesNotExist();
    }

    @Test
    void anInterruptedThreadWritesOverTheDraftOfACrashAndStaysInterrupted() throws IOException {
        Files.writeString(draft, "left by a crash");
        Thread.currentThread().interrupt();
        try {
            DurableFiles.write(file, draft, out -> out.write('n'));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(file).hasContent("n");
        assertThat(draft).doesNotExist();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it cannot sync a directory")
    void onlyAStrictWriteReportsADirectoryThatWasNotSynced() throws IOException {
        assertThatIOException().isThrownBy(() -> DurableFiles.writeStrictly(unsyncable("a"), draft, out -> { }));
        DurableFiles.writeStrictly(file, draft, out -> out.write('n'));
        DurableFiles.write(unsyncable("b"), draft, out -> out.write('n'));

        assertThat(file).hasContent("n");
        assertThat(directory.resolve("b")).hasContent("n");
    }

    /** The file replaces the link that leads to its directory. Permissions would not keep root out. */
    private Path unsyncable(String name) throws IOException {
        return Files.createSymbolicLink(directory.resolve(name), directory).resolve(name).resolve(name);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aPrivateDraftMakesAPrivateFile() throws IOException {
        DurableFiles.write(file, Files.createTempFile(directory, "", ".tmp"), out -> out.write('n'));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }
}
