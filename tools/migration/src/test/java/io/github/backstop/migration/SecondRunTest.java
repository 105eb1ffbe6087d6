// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second run into one directory loses nothing of the user's. */
class SecondRunTest {
    private static final String PROFILE = "--profile=production";

    private final TestCell cell;
    private final Path server;

    SecondRunTest(@TempDir Path directory) throws IOException {
        cell = new TestCell(directory);
        server = Files.createDirectories(cell.output.resolve("n1.s1"));
    }

    @Test
    void theDescriptionIsNeverReplaced() throws IOException {
        String report = cell.migrate();
        String mine = Files.readString(server.resolve("backstop.yaml")) + "# mine\n";
        Files.writeString(server.resolve("backstop.yaml"), mine);

        TestCell.Run run = cell.runAgain(cell.profile, PROFILE);

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("BSTP0524E", "backstop.yaml differs").doesNotContain("Exception");
        assertThat(server.resolve("backstop.yaml")).hasContent(mine);
        assertThat(cell.written("report.txt")).isEqualTo(report);
        assertThat(server).isDirectoryNotContaining("glob:**/{.draft,earlier}*");

        Files.delete(server.resolve("backstop.yaml"));
        assertThat(cell.runAgain(cell.profile, PROFILE).exit()).isZero();
        assertThat(cell.written("backstop.yaml")).contains("profile: production");
    }

    @ParameterizedTest
    @ValueSource(strings = {"production.mqsc", "payara.sh", "claims.ear/claims-ejb.jar/jboss-ejb3.xml"})
    void aChangedFileIsMovedAsideEachTime(String name) throws IOException {
        cell.migrate();
        String written = cell.written(name);

        for (String aside : List.of("earlier-1", "earlier-2")) {
            Files.writeString(server.resolve(name), aside);
            TestCell.Run run = cell.runAgain(cell.profile);
            assertThat(run.exit()).isZero();
            assertThat(run.err()).contains("BSTP0721I", aside);
        }

        assertThat(cell.written(name)).isEqualTo(written);
        assertThat(server.resolve("earlier-1").resolve(name)).hasContent("earlier-1");
        assertThat(server.resolve("earlier-2").resolve(name)).hasContent("earlier-2");
    }

    @Test
    void theSameRunChangesNothing() throws IOException {
        cell.migrate();
        Files.writeString(server.resolve("backstop.rar"), "mine");
        Files.writeString(server.resolve("secrets.env"), "OPERATOR_PASSWORD='mine'\n");

        assertThat(cell.runAgain(cell.profile).exit()).isZero();

        assertThat(server.resolve("backstop.rar")).hasContent("mine");
        assertThat(server.resolve("secrets.env")).hasContent("OPERATOR_PASSWORD='mine'\n");
        assertThat(server).isDirectoryNotContaining("glob:**/{.draft,earlier,.checksums}*");
    }

    @Test
    void aFileThatTheNewRunDoesNotWriteIsMovedAside() throws IOException {
        cell.migrate();

        cell.migrate("--target=javax");

        assertThat(server.resolve("payara.sh")).doesNotExist();
        assertThat(server.resolve("earlier-1/payara.sh")).exists();
    }

    /** 0.14.0 wrote the fixture for this cell, with the .checksums.json by which it told edits. Never change it. */
    @Test
    void theOutputOfARelease0140GetsItsDescriptionAndKeepsEachFile() throws IOException {
        PathUtils.copyDirectory(Path.of("src/test/resources/released/0.14.0/n1.s1"), server);
        Files.writeString(server.resolve("payara.sh"), "# edited\n", StandardOpenOption.APPEND);
        Files.writeString(server.resolve("secrets.env"), "OPERATOR_PASSWORD='mine'\n");
        Map<Path, String> before = new TreeMap<>();
        for (File file : FileUtils.listFiles(server.toFile(), null, true)) {
            before.put(server.relativize(file.toPath()), Files.readString(file.toPath()));
        }

        assertThat(cell.runAgain(cell.profile).exit()).isZero();

        assertThat(cell.written("backstop.yaml")).contains("ClaimsPort");
        assertThat(cell.written("payara.sh")).contains("asadmin").doesNotContain("# edited");
        assertThat(server.resolve("secrets.env")).hasContent("OPERATOR_PASSWORD='mine'\n");
        assertThat(before).containsKey(Path.of(".checksums.json")).allSatisfy((name, text) -> {
            Path aside = server.resolve("earlier-1").resolve(name);
            assertThat(Files.exists(aside) ? aside : server.resolve(name)).hasContent(text);
        });
    }
}
