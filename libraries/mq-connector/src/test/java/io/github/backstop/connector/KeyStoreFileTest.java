// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyStoreFileTest {
    @Test
    void aFileOverTheLimitIsRefusedBeforeItIsRead(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("trust.p12");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength((16 << 20) + 1);
        }

        assertThatThrownBy(new KeyStoreFile("sslTrustStore", file.toString(), "secret", "")::trustManagers)
                .hasMessageContainingAll("sslTrustStore", "larger than 16 MiB");
    }
}
