// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the sources, because no module has all the others on its class path. */
@Tag("slow")
class RawSettingsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern RAW = Pattern.compile("\\.(keepOrder|outageDetection)\\(\\)"
            + "|(?<!mode|mode\\(\\))\\.retryFor\\(\\)|[sS]ettings::(retryFor|keepOrder|outageDetection)"
            + "|get\\((PortProperties\\.)?(RETRY_FOR|KEEP_ORDER|OUTAGE_DETECTION)\\)"
            + "|getSettings\\(\\)\\.get\\(\"(retryFor|keepOrder|outageDetection)");

    @Test
    void onlyTheModeAndTheStartRulesDecideByThem() throws IOException {
        assertThat(readers(ROOT)).as("files that do not ask PortMode").containsExactlyInAnyOrder("PortMode.java",
                "EngineChoice.java", "PortSettings.java", "DerivedDefaults.java", "StartRules.java", "OutageRules.java",
                "QueueThreshold.java");
    }

    private static List<String> readers(Path directory) throws IOException {
        List<String> readers = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry) && !name.matches("\\..*|target|test")) {
                    readers.addAll(readers(entry));
                } else if (name.matches(".*\\.(java|jte)") && RAW.matcher(Files.readString(entry)).find()) {
                    readers.add(name);
                }
            }
        }
        return readers;
    }
}
