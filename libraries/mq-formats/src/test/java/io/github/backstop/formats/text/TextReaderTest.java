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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextReaderTest {

    private static final TextFormat SCRIPT = new TextFormat("a script", TextFormat.MIB, 200, "*", true);
    private static final String TEXT = "* queues\n\nDESCR('für 5 €…')\nlast\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "windows-1252"})
    void everyEncodingAndLineEndingGivesTheSameText(String encoding) throws IOException {
        for (String mark : encoding.startsWith("UTF") ? List.of("", "\ufeff") : List.of("")) {
            for (String ending : List.of("\n", "\r\n", "\r", "\r\r\n")) {
                String file = (mark + TEXT.repeat(300)).repeat(2).replace("\n", ending);
                assertThat(read(file.getBytes(encoding))).isEqualTo(TEXT.repeat(600));
            }
        }
    }

    @Test
    void theMainframeNewlineEndsLinesOnlyInAFileWithoutOtherEndings() throws IOException {
        assertThat(read("a\u0085b\u0085".getBytes(UTF_8))).isEqualTo("a\nb\n");
        assertThat(read("a\u0085b\u0085".getBytes(ISO_8859_1))).isEqualTo("a\nb\n");
        assertThat(read("a\u0085b\n".getBytes(UTF_8))).isEqualTo("a\u0085b\n");
        assertThat(read("Å".getBytes(UTF_8))).isEqualTo("Å\n");
    }

    @Test
    void sequenceNumbersAreRemovedButDigitsOfALongValueStay() throws IOException {
        String value = "key=" + "1".repeat(76) + "\n";
        String file = value + "%-72s00010000\ninserted\n%sCSQ00020\n".formatted("A +", "B".repeat(72));
        assertThat(read(file.getBytes(UTF_8))).isEqualTo(value + "A +\ninserted\n" + "B".repeat(72) + "\n");
    }

    @Test
    void mixedEncodingsAreRefusedExceptInComments() throws IOException {
        String utf8 = new String("ü\n".getBytes(UTF_8), ISO_8859_1);
        assertThat(read((utf8 + "* ü\n").getBytes(ISO_8859_1))).isEqualTo("ü\n* ü\n");
        assertThatThrownBy(() -> read((utf8 + "\nü\n").getBytes(ISO_8859_1)))
                .hasMessage("in, line 3: this line is Latin-1, but line 1 is UTF-8; save the file in one encoding");
    }

    @Test
    void unreadableFilesAreRefusedWithLineAndCause() {
        assertThatThrownBy(() -> read("DEFINE QLOCAL(A)\n".getBytes("IBM037"))).hasMessageContaining("EBCDIC");
        assertThatThrownBy(() -> read("text\nP\0".getBytes(UTF_8))).hasMessageStartingWith("in, line 2: binary data");
        assertThatThrownBy(() -> read(Arrays.copyOf("a\nbc".getBytes(UTF_16LE), 7)))
                .hasMessage("in, line 2: the file ends in the middle of a UTF-16LE character");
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
            keyboard.write("ab\n".getBytes(UTF_8));
            assertThat(prompt.readLine()).isEqualTo("ab");
            keyboard.write("end\r\n".getBytes(UTF_8));
            assertThat(prompt.readLine()).isEqualTo("end");
        }
    }

    private static String read(byte[] bytes) throws IOException {
        return TextReader.of(new ByteArrayInputStream(bytes), "in", SCRIPT).readRemaining();
    }
}
