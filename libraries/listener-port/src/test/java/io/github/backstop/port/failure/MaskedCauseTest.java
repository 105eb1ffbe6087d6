// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Privacy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaskedCauseTest {
    private static final String CARD = "4111111111111111";

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(Privacy.PROPERTY);
    }

    @Test
    void masksExceptionsBeforeTheyAreCut(@TempDir Path directory) throws IOException {
        Path rules = Files.writeString(directory.resolve("rules"), "mask card-numbers");
        System.setProperty(Privacy.PROPERTY, rules.toString());
        Exception thrown = new IllegalStateException("x".repeat(1008) + " " + CARD, new IOException(CARD));

        assertThat(FailureCause.of(thrown).chain().links().toString() + FailureCause.of(thrown).text()
                + new FailureCause("a.B", CARD, "") + new Rejection("", CARD))
                .contains("****************").doesNotContain("41111111");
    }
}
