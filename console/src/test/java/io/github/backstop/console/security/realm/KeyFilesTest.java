// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFilesTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void eachVersionIsReadOnceButNeverWhileItIsWrittenOrMissing(@TempDir Path directory) throws Exception {
        KeyFiles files = new KeyFiles(() -> now);
        Path file = directory.resolve("keyfile");
        assertThat(files.hasChanged(file)).isFalse();

        for (String users : new String[] {"olga", "rita"}) {
            Files.setLastModifiedTime(Files.writeString(file, users), FileTime.from(now));
            assertThat(files.hasChanged(file)).isFalse();
            now = now.plus(KeyFiles.SETTLE);
            assertThat(files.hasChanged(file)).isTrue();
            assertThat(files.hasChanged(file)).isFalse();
        }
    }
}
