// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.common.privacy.Privacy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives one test a privacy file. */
public final class PrivacyRules implements AfterEachCallback {
    public void set(String... lines) throws IOException {
        Path file = Files.createTempFile(Path.of("target"), "privacy", ".txt");
        System.setProperty(Privacy.PROPERTY, Files.writeString(file, String.join("\n", lines)).toString());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        System.clearProperty(Privacy.PROPERTY);
    }
}
