// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextReaderTest {

    private static final TextFormat SCRIPT = new TextFormat("a script", TextFormat.MIB, 200, "*", true);
    private static final String TEXT = "* queues\n\nDESCR('für 5 €…')\nlast\n";

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-32LE, true", "UTF-32BE, true"})
    void everyEncodingAndLineEndingGivesTheSameText(String encoding, boolean marked) throws IOException {
        for (String ending : List.of("\n", "\r\n", "\r", "\r\r\n", "\u0085")) {
            String file = ((marked ? "\ufeff" : "") + TEXT.repeat(900)).repeat(2).replace("\n", ending);
            assertThat(read(file.getBytes(encoding))).isEqualTo(TEXT.repeat(1800));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Grün@2024", "Å", "a", "lost \ufffd before", "\ud83d\udd11 \ud800\udc00"})
    void validTextIsNeverTakenForAnotherEncoding(String password) throws IOException {
        assertThat(read(password.getBytes(UTF_8))).isEqualTo(password + "\n");
    }

    @Test
    void theMainframeNewlineIsTextAfterAnotherEnding() throws IOException {
        assertThat(read("a\nb\u0085c\n".getBytes(UTF_8))).isEqualTo("a\nb\u0085c\n");
    }

    @Test
    void sequenceNumbersAreRemovedButDigitsOfALongValueStay() throws IOException {
        String value = "key=" + "1".repeat(76) + "\n";
        String file = value + "%-72s00010000\ninserted\n%sCSQ00020\n".formatted("A +", "B".repeat(72));
        assertThat(read(file.getBytes(UTF_8))).isEqualTo(value + "A +\ninserted\n" + "B".repeat(72) + "\n");
    }

    @ParameterizedTest
    @CsvSource({"windows-1250, Příjmení", "windows-1251, Фамилия", "windows-1252, Größe", "Shift_JIS, 名前"})
    void aLegacyCodePageIsRefusedExceptInComments(String encoding, String word) throws IOException {
        assertThat(read(("* " + word + "\nA\n * " + word).getBytes(encoding)).lines()).hasSize(3).contains("A");
        assertThatThrownBy(() -> read(("* " + word + "\n\nDESCR('" + word + "')\n").getBytes(encoding)))
                .hasMessage("in, line 3: not valid UTF-8; save the file as UTF-8 text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void wideTextWithoutAMarkIsRefused(String encoding) {
        assertThatThrownBy(() -> read(TEXT.getBytes(encoding))).hasMessage(
                "in, line 1: binary data, or UTF-16 without a byte order mark; save the file as UTF-8 text");
    }

    @Test
    void unreadableFilesAreRefusedWithLineAndCause() {
        assertThatThrownBy(() -> read("DEFINE QLOCAL(A)\n".getBytes("IBM037")))
                .hasMessageStartingWith("in, line 1: not valid UTF-8");
        assertThatThrownBy(() -> read("text\n* P\0".getBytes(UTF_8))).hasMessageStartingWith("in, line 2: binary data");
        assertThatThrownBy(() -> read(Arrays.copyOf("\ufeffa\n*c".getBytes(UTF_16LE), 9)))
                .hasMessageStartingWith("in, line 2: not valid UTF-16LE");
    }

    @Test
    void aFileWhoseLineEndingsAreInvalidDoesNotPassAsOneComment() {
        assertThatThrownBy(() -> read("* queues\u0085DEFINE QLOCAL(A)\u0085".getBytes(ISO_8859_1)))
                .hasMessageStartingWith("in, line 1: not valid UTF-8");
    }

    @Test
    void limitsApplyToFilesStreamsAndLines(@TempDir Path directory) throws IOException {
        byte[] large = "\n".repeat(TextFormat.MIB + 1).getBytes(UTF_8);
        Path file = Files.write(directory.resolve("large"), large);
        assertThatThrownBy(() -> TextReader.open(file, SCRIPT))
                .hasMessage(file + ": larger than 1 MiB, the limit for a script");
        assertThatThrownBy(() -> read(large)).hasMessage("in: larger than 1 MiB, the limit for a script");
        assertThatThrownBy(() -> read("x".repeat(201).getBytes(UTF_8)))
                .hasMessage("in, line 1: longer than 200 bytes, the limit for a line of a script");
        assertThat(read(new byte[0])).isEmpty();
    }

    @Test
    void aLineIsReturnedWithoutWaitingForTheNext() throws IOException {
        try (PipedOutputStream keyboard = new PipedOutputStream(); BufferedReader prompt =
                new BufferedReader(TextReader.of(new PipedInputStream(keyboard), "in", SCRIPT), 2)) {
            keyboard.write('\n');
            assertThat(prompt.readLine()).isEmpty();
            keyboard.write("ab\n".getBytes(UTF_8));
            assertThat(prompt.readLine()).isEqualTo("ab");
            keyboard.write("end\r\n".getBytes(UTF_8));
            assertThat(prompt.readLine()).isEqualTo("end");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs a named pipe")
    void aPipeIsReadLikeAFile(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Process writer = new ProcessBuilder("sh", "-c", "echo sesame > \"$0\"", pipe.toString()).start();

        assertThat(PasswordFile.read(pipe)).contains("sesame");
        assertThat(writer.waitFor()).isZero();
    }

    private static String read(byte[] bytes) throws IOException {
        return TextReader.of(new ByteArrayInputStream(bytes), "in", SCRIPT).readRemaining();
    }
}
