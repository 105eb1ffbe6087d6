// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {
    private static final int HALF = 512 * 1024;

    @Test
    void theLimitCountsAllEntriesUnpacked(@TempDir Path directory) throws IOException {
        Path rar = directory.resolve("a.rar");
        Archive.replace(Map.of("a.jar", new byte[HALF], "b.jar", new byte[HALF]), rar);
        assertThat(Archive.read(rar, 1).values()).extracting(bytes -> bytes.length).containsExactly(HALF, HALF);

        Archive.replace(Map.of("a.jar", new byte[HALF], "b.jar", new byte[HALF + 1]), rar);
        assertThatIOException().isThrownBy(() -> Archive.read(rar, 1)).withMessageStartingWith(rar.toString())
                .withMessageContaining("unpacks to more than 1 MiB");
    }
}
