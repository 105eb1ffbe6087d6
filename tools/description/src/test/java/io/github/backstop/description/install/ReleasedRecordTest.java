// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.liberty.LibertyDriver;
import io.github.backstop.description.server.ServerLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The fixtures are the backstop-installed that 0.14.0's script wrote on each server. Never change them. They only
 * repeat what the script had created, so the server itself is adopted, and they stay for a way back to 0.14.0.
 */
class ReleasedRecordTest {
    private static final Path FIXTURES = Path.of("src/test/resources/released/0.14.0");
    private static final String RECORD = "backstop-installed";

    @TempDir
    private Path directory;

    private static void restore(String kind, Path server) throws IOException {
        Path record = Files.createDirectories(server.resolve(RECORD));
        PathUtils.copyDirectory(FIXTURES.resolve(kind).resolve(RECORD), record);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payara", "wildfly", "liberty"})
    void theServerIsAdoptedWithItsLaterChangesAndTheRecordStays(String kind) throws Exception {
        Team team = new Team(directory);
        team.setUpByHand();
        team.portOnServer("orders").put("maximumSessions", "4");
        restore(kind, team.server.directory());
        var before = team.server.state();

        assertThatThrownBy(team::install).hasMessageContaining("port orders: the server has maximumSessions: 4");
        team.port("orders").put("maximumSessions", "4");
        team.install();
        team.release("orders", "build 2");
        team.install();
        team.install("--previous");

        assertThat(team.server.state()).isEqualTo(before);
        assertThat(PathUtils.directoryAndFileContentEquals(FIXTURES.resolve(kind).resolve(RECORD),
                team.server.directory().resolve(RECORD))).as("the record is as it was").isTrue();
    }

    /** Only Liberty's record has files that look like its configuration. */
    @Test
    void libertysOwnConfigurationCountsAndNotTheRecordsCopy() throws Exception {
        Path program = Files.createFile(Files.createDirectory(directory.resolve("bin")).resolve("server"));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Path server = directory.resolve("usr/servers/shop");
        restore("liberty", server);
        Files.writeString(server.resolve("server.xml"),
                Files.readString(server.resolve(RECORD).resolve("liberty-server.xml")).replace("\"5\"", "\"4\""));

        LibertyDriver driver = new LibertyDriver(new ServerLocation(Optional.of(server), List.of(),
                Map.of("PATH", System.getenv("PATH")), line -> { }));

        assertThat(driver.read(List.of())).singleElement().satisfies(port -> {
            assertThat(port.name()).isEqualTo("lp/Orders");
            assertThat(port.properties()).isEqualTo(Map.of("maximumSessions", "4"));
        });
    }
}
