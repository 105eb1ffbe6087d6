// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 of several parts. Each is hashed alone first, so that no byte can pass from one part to the next. */
final class Fingerprint {
    private final MessageDigest whole = sha256();

    Fingerprint add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    Fingerprint add(byte[] bytes) {
        whole.update(sha256().digest(bytes));
        return this;
    }

    Fingerprint add(Path file) throws IOException {
        MessageDigest part = sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), part)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        whole.update(part.digest());
        return this;
    }

    String text() {
        return HexFormat.of().formatHex(whole.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException everyJvmHasIt) {
            throw new IllegalStateException(everyJvmHasIt);
        }
    }
}
