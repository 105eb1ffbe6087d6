// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Migrates a server again, over the secrets.env that d5d2f5ad wrote for it. A variable that the run overlooks is added
 * once more, and its empty value then wins over the user's. Never change these files.
 */
class ReleasedSecretsTest {
    private static final Path FILES = Path.of("src/test/resources/released/d5d2f5ad");
    private static final Path SERVER = FILES.resolve("server.xml");
    private static final String SECRETS = "out/server/secrets.env";

    private final TestInput input;
    private final String filledIn;

    ReleasedSecretsTest(@TempDir Path directory) throws IOException {
        input = new TestInput(directory);
        filledIn = Files.readString(FILES.resolve("secrets.env")).replaceAll("(?m)=$", "=mine")
                + "OPERATOR_PASSWORD=mine\n";
    }

    @Test
    void theFileStaysAsItIsAndTheScriptsReadAllItsVariables() throws IOException {
        input.write(SECRETS, filledIn);
        input.migrate(SERVER);

        assertThat(input.written("secrets.env")).isEqualTo(filledIn);
        assertThat(input.written("wildfly.cli")).contains("${env.MQ_JMS_CF_PASSWORD", "${env.MQ_HOST", "${env.QM",
                "${env.MQ_APPLICATION");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export ", "  export ", "export\t", "\ufeff", "\r\n"})
    void aVariableIsFoundWhateverAnEditorOrUserHasPutBeforeIt(String before) throws IOException {
        String edited = filledIn.replaceAll("(?m)^(?=\\w+=)", before);
        input.write(SECRETS, edited);
        input.migrate(SERVER);

        assertThat(input.written("secrets.env")).isEqualTo(edited);
    }

    @Test
    void aFileInUtf16IsRefusedAndLeftAsItIs() throws IOException {
        byte[] saved = filledIn.getBytes(StandardCharsets.UTF_16);
        Path file = input.write(SECRETS, saved);

        TestCell.Run run = input.run(SERVER);

        assertThat(file).hasBinaryContent(saved);
        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("secrets.env", "Save it as UTF-8");
    }
}
