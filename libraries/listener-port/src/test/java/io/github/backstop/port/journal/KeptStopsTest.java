// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.status.FormerNames;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeptStopsTest {
    /** Written by {@link KeptStops#keep}. Never change it. */
    private static final Path FIRST_FORMAT = Path.of("src/test/resources/fleet-stops-1");

    @TempDir
    private Path directory;

    @Test
    void readsTheFirstFormat() {
        assertHasTheStops(new KeptStops(FIRST_FORMAT));
    }

    /** Orders and Refunds had taken over the stop of their former name, and Orders was then started. */
    @ParameterizedTest
    @CsvSource({"shop/Reader::Orders, ''", "shop/Reader::Refunds, olga", "shop/Reader::Returns, olga"})
    void readsTheStopsThatPortsTookOverUnderARelease(String port, String operator) {
        KeptStops stops = new KeptStops(Path.of("src/test/resources/released/29b144cf"));

        assertThat(FormerNames.stoppedBy(new PortIdentity(port, port, "Q"), stops::stoppedBy)).isEqualTo(operator);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileThatAnEditorHasSaved(String encoding) throws IOException {
        String text = Files.readString(FIRST_FORMAT.resolve("fleet-stops.properties"));
        Files.writeString(directory.resolve("fleet-stops.properties"), "\ufeff" + text.replace("\n", "\r\n"),
                Charset.forName(encoding));

        assertHasTheStops(new KeptStops(directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "#Ports that are", "LP.OR", "\0\0\0\0\0\0\0", "LP.MAIL=\\u00"})
    void aDamagedFileMayHaveNamedAnyPort(String text) throws IOException {
        Files.writeString(directory.resolve("fleet-stops.properties"), text);

        assertThat(new KeptStops(directory).stoppedBy("LP.ORDERS")).isNotEmpty();
    }

    private static void assertHasTheStops(KeptStops stops) {
        assertThat(Stream.of("LP.ORDERS", "shop/Z\u00f6lle: a=b", "LP.MAIL").map(stops::stoppedBy))
                .containsExactly("olga at 192.0.2.1", "j\u00fcrgen", "");
    }
}
