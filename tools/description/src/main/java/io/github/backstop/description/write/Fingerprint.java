// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.common.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The SHA-256 of several parts. Each is hashed alone first, so that no byte can pass from one part to the next. */
final class Fingerprint {
    private final MessageDigest whole = Sha256.newDigest();

    Fingerprint add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    Fingerprint add(byte[] bytes) {
        whole.update(Sha256.newDigest().digest(bytes));
        return this;
    }

    Fingerprint add(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            whole.update(Sha256.of(in));
        }
        return this;
    }

    String text() {
        return HexFormat.of().formatHex(whole.digest());
    }
}
