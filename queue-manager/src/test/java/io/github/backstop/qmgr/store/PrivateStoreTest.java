// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateStoreTest {

    @Test
    void otherUsersCanReadNeitherANewStoreNorTheMessagesOfAnOpenOne(@TempDir Path directory) throws IOException {
        Path store = directory.resolve("qm1");
        EmbeddedQueueManager.named("QM1").store(store).start().close();
        assertThat(permissions(store)).isEqualTo("rwx------");

        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (Path file : journalFiles(store)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        EmbeddedQueueManager.named("QM1").store(store).start().close();

        assertThat(journalFiles(store)).isNotEmpty()
                .allSatisfy(file -> assertThat(permissions(file)).isEqualTo("rw-------"));
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static List<Path> journalFiles(Path store) throws IOException {
        try (Stream<Path> files = Files.list(store)) {
            return files.filter(file -> file.toString().endsWith(".dat")).toList();
        }
    }
}
