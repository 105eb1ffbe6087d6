// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsFileTest {
    private static final String DESCRIPTION = """
            format: 1
            queueManagers:
              QM1:
                port: ${PORT}
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"A=s3cret$$", "A=s3cret word", "A=\"s3cret$x\"", "A='s3cret", "A='s3cret'x'", "A=s3cret;",
        "A=`s3cret`", "A=~s3cret", "A=s3cret\\", "A=s3cret #1", "A= s3cret", "A ='s3cret'", "s3cret", "A='${s3cret}'",
        "A='s3cret\tx'", "A='x\ns3cret=y'", "A=\u2018s3cret\u2019", "B='s3cret'"})
    void whatAShellOrAServerWouldChangeIsRefusedAndNotShown(String line) throws IOException {
        Path file = Files.writeString(directory.resolve(SecretsFile.NAME), "B=1\n" + line + "\n");

        assertThatThrownBy(() -> SecretsFile.read(file)).isInstanceOf(InvalidDescriptionException.class)
                .hasMessageStartingWith(file + ":2: ").hasMessageNotContaining("s3cret");
    }

    @Test
    void theFileWinsOverTheEnvironmentUnlessItsEntryIsNotFilledIn() throws IOException {
        assertThat(secrets("PORT=1\nOTHER=x", Map.of("PORT", "2", "HOME", "/"))).isEqualTo(Map.of("PORT", "1",
                "OTHER", "x"));
        assertThat(secrets("PORT=", Map.of("PORT", "2"))).isEqualTo(Map.of("PORT", "2"));
    }

    @Test
    void aMissingValueIsNamedWithTheLineThatNeedsIt() {
        assertThatThrownBy(() -> secrets("PORT=", Map.of())).hasMessageContaining(":4: PORT has no value. Fill it in");
        assertThatThrownBy(() -> secrets("", Map.of("PORT", ""))).hasMessageContaining(":4: PORT has no value. Add");
    }

    @Test
    void theAdapterJudgesAValueWithoutShowingIt() {
        assertThatThrownBy(() -> secrets("PORT=s3cret", Map.of()))
                .hasMessageEndingWith(":4: port is invalid with the value of PORT; expected 1 to 65535");
        assertThatThrownBy(() -> secrets("", Map.of("PORT", "s3cret\n")))
                .hasMessageContaining("line break").hasMessageNotContaining("s3cret");
    }

    private Map<String, String> secrets(String text, Map<String, String> environment) throws IOException {
        Files.writeString(directory.resolve(SecretsFile.NAME), text);
        return DescriptionFile.read(Files.writeString(directory.resolve(DescriptionFile.NAME), DESCRIPTION))
                .secrets(environment);
    }
}
