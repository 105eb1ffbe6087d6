// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps views from reading a port's status out of text. It reads the sources, as no module sees all the others. */
@Tag("slow")
class SentenceReadersTest {
    private static final String SEARCH = "\\s*\\.(contains|startsWith|endsWith|indexOf|matches|split)\\(";
    private static final String SENTENCE =
            "\\b(\\w*[rR]eason|\\w*[pP]roblem|refusal|stall|summary|advice|headline|state)(\\(\\)|\"[\\w, ]*\\))?";
    private static final Pattern READS = Pattern.compile(SENTENCE + SEARCH + "|" + SEARCH + "\"[^\"]*[a-z] [a-z]"
            + "|\\b(state|stoppedBy)\\(\\)\\.equals\\(\"(STARTED|STOPP|RECOVER|HALF_OPEN)|stoppedBy\\(\\)\\.equals");
    /** These read exceptions and messages, which other programs have written. */
    private static final Pattern OTHERS_TEXTS =
            Pattern.compile("port.failure|Wrapped(Message|Row)");

    @ParameterizedTest
    @CsvSource({"libraries/fleet/src/main, ''", "tools/cli/src/main, ''",
        "console/src/main, Refusals.java", "spring/spring-boot-starter/src/main, ''",
        "libraries/listener-port/src/main, StopWording.java", "libraries/port-runtime/src/main, ''"})
    void atMostOneClassOfAModuleReadsWording(String sources, String allowed) throws IOException {
        List<String> readers = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../..", sources))) {
            for (Path file : files.filter(file -> file.toString().matches(".*\\.(java|jte)")
                    && !OTHERS_TEXTS.matcher(file.toString()).find()).toList()) {
                if (READS.matcher(Files.readString(file)).find()) {
                    readers.add(file.getFileName().toString());
                }
            }
        }
        assertThat(String.join(" ", readers)).as("files that do not ask PortStatus").isEqualTo(allowed);
    }
}
