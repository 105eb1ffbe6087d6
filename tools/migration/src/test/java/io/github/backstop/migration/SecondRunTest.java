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

/** A second run into one directory replaces what the first wrote, and nothing of the user's. */
class SecondRunTest {
    private static final String PROFILE = "--profile=production";
    /** The first format of the record, for a file that holds "old". Never change it. */
    private static final String RECORD =
            "{\"%s\": \"cba06b5736faf67e54b07b561eae94395e774c517a7d910a54369e1263ccfbd4\"}";

    private final TestCell cell;
    private final Path server;

    SecondRunTest(@TempDir Path directory) throws IOException {
        cell = new TestCell(directory);
        server = Files.createDirectories(cell.output.resolve("n1.s1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"production.mqsc", "payara.sh", "claims.ear/claims-ejb.jar/jboss-ejb3.xml"})
    void aChangedFileIsNamedAndNothingIsReplaced(String name) throws IOException {
        String report = cell.migrate();
        Files.writeString(server.resolve(name), "mine");

        TestCell.Run run = cell.run(cell.profile, PROFILE);

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("BSTP0524E", "[" + name + "]").doesNotContain("Exception");
        assertThat(server.resolve(name)).hasContent("mine");
        assertThat(cell.written("report.txt")).isEqualTo(report);

        Files.delete(server.resolve(name));
        assertThat(cell.migrate(PROFILE)).contains("profile=production");
    }

    @Test
    void theUsersOwnFilesStayAndObsoleteOnesGo() throws IOException {
        cell.migrate();
        Files.writeString(server.resolve("backstop.rar"), "mine");
        Files.writeString(server.resolve("secrets.env"), "OPERATOR_PASSWORD='mine'\n");

        cell.migrate("--target=javax");

        assertThat(server.resolve("payara.sh")).doesNotExist();
        assertThat(server.resolve("backstop.rar")).hasContent("mine");
        assertThat(server.resolve("secrets.env")).hasContent("OPERATOR_PASSWORD='mine'\n");
        assertThat(server).isDirectoryNotContaining("glob:**/.draft*");
    }

    @Test
    void aRecordOfTheFirstFormatIsRead() throws IOException {
        Files.writeString(server.resolve("payara.sh"), "old");
        Files.writeString(server.resolve(".checksums.json"), RECORD.formatted("payara.sh"));

        cell.migrate();

        assertThat(cell.written("payara.sh")).contains("asadmin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"payara.sh\": \"cba0", "[]", "{\"payara.sh\": 1}", "\0\0", "{\"a\\u0000\": \"\"}"})
    void withADamagedRecordEachFileThatDiffersIsTheUsers(String record) throws IOException {
        Files.writeString(server.resolve("payara.sh"), "old");
        Files.writeString(server.resolve(".checksums.json"), record, StandardCharsets.UTF_8);

        assertThat(cell.run(cell.profile).err()).contains("BSTP0524E", "[payara.sh]");
        assertThat(server.resolve("payara.sh")).hasContent("old");
    }

    @Test
    void aRecordRemovesNothingOutsideItsDirectory() throws IOException {
        Path outside = Files.writeString(cell.output.resolve("other"), "old");
        Files.writeString(server.resolve(".checksums.json"), RECORD.formatted("../other"));

        cell.migrate();

        assertThat(outside).exists();
    }
}
