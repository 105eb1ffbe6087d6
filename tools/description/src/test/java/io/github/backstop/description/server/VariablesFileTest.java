// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesFileTest {
    private static final String VALUE = "it's $HOME & `a` \\ \"b\" ü";

    @TempDir
    Path directory;

    @Test
    void aShellReadsEachValueAsTyped() throws Exception {
        Path file = directory.resolve("standalone.conf");
        VariablesFile.store(file, Map.of("MQ_PASSWORD", VALUE), true);

        ChildProcess.run(List.of("/bin/sh", "-c", ". ./standalone.conf; printf %s \"$MQ_PASSWORD\" > read"), Map.of(),
                directory).orRefuse("sh");

        assertThat(Files.readString(directory.resolve("read"))).isEqualTo(VALUE);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void theLinesOfAReleasedScriptAreTakenOverAndAllOthersStay(String end) throws Exception {
        Path file = Files.writeString(directory.resolve("server.env"), String.join(end, "FIRST=ä",
                "# Begin of the values from settings.sh. save-settings.sh replaces these lines.", "MQ_PASSWORD=old",
                "MQ_USER=orders", "# End of the values from settings.sh", "LAST=1"));

        VariablesFile.store(file, Map.of("MQ_PASSWORD", "other"), false);
        VariablesFile.store(file, Map.of("MQ_PASSWORD", VALUE), false);

        assertThat(Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")))
                .containsExactly("FIRST=ä", "MQ_USER=orders", "MQ_PASSWORD=" + VALUE, "LAST=1");
    }

    /** Those releases wrote these files. Never change them. */
    @ParameterizedTest
    @CsvSource({"0.10.0/server.env, false, MQ_PASSWORD=new", "0.10.0/standalone.conf, true, export MQ_PASSWORD='new'",
        "0.15.0/liberty/server.env, false, MQ_PASSWORD=new",
        "0.15.0/wildfly/standalone.conf, true, export MQ_PASSWORD='new'"})
    void aStoredFileKeepsItsOtherValues(String name, boolean shell, String changed) throws Exception {
        Path file = Files.copy(Path.of("src/test/resources/released", name), directory.resolve("variables"));
        List<String> others = Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#") && !line.contains("MQ_PASSWORD")).toList();

        VariablesFile.store(file, Map.of("MQ_PASSWORD", "new"), shell);

        assertThat(Files.readAllLines(file)).containsAll(others).contains(changed)
                .noneMatch(line -> line.contains("mq-secret"));
    }

    @ParameterizedTest
    @CsvSource({"export MQ_PASSWORD=own, a line of its own", "# End of the values from settings.sh, lost a comment"})
    void aMistakeChangesNothing(String line, String error) throws IOException {
        Path file = Files.writeString(directory.resolve("server.env"), line);
        assertThatThrownBy(() -> VariablesFile.store(file, Map.of("MQ_PASSWORD", VALUE), false))
                .hasMessageContaining(error);
        assertThat(file).hasContent(line);
    }
}
