// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Password files and standard input, as users bring them. */
class UserInputTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void aPasswordIsTheFirstLineInUtf8OrWithAMark(Charset charset, boolean marked) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), (marked ? "\ufeff" : "") + " größe 7 \r\nx\r\n",
                charset);

        assertThat(Password.read(file.toString(), "alice", null)).isEqualTo(" größe 7 ");
    }

    @ParameterizedTest
    @CsvSource({"0, is empty", "20000, 16384", "1048577, 'larger than 1 MiB, the limit for a password file'"})
    void anEmptyOrOversizePasswordFileIsRefused(int length, String reason) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "x".repeat(length));

        assertThatThrownBy(() -> Password.read(file.toString(), "alice", null)).isInstanceOf(UsageException.class)
                .hasMessageContainingAll(file.toString(), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            queue-work P import Q | 8000000 bytes, the limit for an import
            edit-resend ID:4711   | 4194304 bytes, the limit for an edited body
            """)
    void endlessInputIsRefusedInOneLineBeforeAnyLogin(String command, String reason) {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }
        };
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(printed, true);

        assertThat(new Commands(endless, both, both, Map.of()).run(command.split(" ")))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(printed.toString()).hasLineCount(1).contains(reason);
    }

    @Test
    void anOversizePasswordFileIsRefusedInOneLine() throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "x".repeat(1_048_577));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(printed, true);

        assertThat(new Commands(InputStream.nullInputStream(), both, both, Map.of())
                .run("ports", "--url=http://127.0.0.1:0/", "--user=alice", "--password-file=" + file))
                .isEqualTo(ExitCode.USAGE);
        assertThat(printed.toString()).hasLineCount(1).contains("larger than 1 MiB");
    }

    @Test
    void anAnswerIsReadOnlyUpToItsLimit() throws IOException {
        InputStream longer = new ByteArrayInputStream(new byte[1000]);

        assertThat(ConsoleAnswer.read(new ByteArrayInputStream(new byte[100]), 100)).hasSize(100);
        assertThatThrownBy(() -> ConsoleAnswer.read(longer, 100)).hasMessageContaining("longer than 100 bytes");
        assertThat(longer.available()).isEqualTo(899);
    }

    @Test
    void inputOfExactlyTheLimitIsSent() {
        assertThat(InputLimit.IMPORT.read(new ByteArrayInputStream(new byte[8_000_000])).orElseThrow())
                .hasSize(8_000_000);
    }
}
