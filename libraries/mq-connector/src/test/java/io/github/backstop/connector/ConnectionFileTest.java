// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionFileTest {
    @TempDir
    private Path directory;

    @Test
    void readsLiteralValuesFromAFileSavedOnWindows() throws IOException {
        Path file = Files.writeString(directory.resolve("qm1"),
                "# QM1\r\n\r\nusername = \"app\"\r\npassword=a#b=c\r\nsslKeyStore=C:\\tls\\new.p12",
                StandardCharsets.UTF_16);

        assertThat(ConnectionFile.read(file))
                .isEqualTo(Map.of("userName", "app", "password", "a#b=c", "sslKeyStore", "C:\\tls\\new.p12"));
    }

    @Test
    void quotesKeepAnInvisibleCharacter() throws IOException {
        Path file = Files.writeString(directory.resolve("qm1"), "password=\"sesame\u00a0\"");

        assertThat(ConnectionFile.read(file)).isEqualTo(Map.of("password", "sesame\u00a0"));
    }

    @ParameterizedTest
    @CsvSource({"sesame, expected name=value", "pasword=sesame, did you mean password?", "'', sets no property",
        "password=sesame;password=sesame, is set twice",
        "password\u00a0=sesame, column 9 has the invisible character U+00A0",
        "password=sesame\u200b, column 16 has the invisible character U+200B"})
    void namesTheMistakeButNotTheValue(String lines, String message) throws IOException {
        Path file = Files.write(directory.resolve("qm1"), List.of(lines.split(";")));

        assertThatThrownBy(() -> ConnectionFile.read(file)).hasMessageContaining(message)
                .hasMessageNotContaining("sesame");
    }
}
