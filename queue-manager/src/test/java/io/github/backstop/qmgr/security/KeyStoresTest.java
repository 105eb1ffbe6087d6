// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.security;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyStoresTest {
    @Test
    void anOversizeKeyStoreIsRefused(@TempDir Path directory) throws IOException {
        Path store = directory.resolve("keys.p12");
        try (RandomAccessFile sparse = new RandomAccessFile(store.toFile(), "rw")) {
            sparse.setLength(400_000_000);
        }

        assertThatIllegalArgumentException().isThrownBy(() -> KeyStores.read(store, "secret"))
                .withMessageContainingAll("keys.p12", "larger than 16 MiB");
    }
}
