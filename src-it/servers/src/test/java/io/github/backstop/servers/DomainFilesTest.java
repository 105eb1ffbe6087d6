// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** WildFly's command files cannot name a profile for one another, so the domain's repeat the single server's. */
class DomainFilesTest {

    private static final Path SETUP = Path.of("../../tools/distribution/src/dist/setup");

    @Test
    void aServerGroupGetsEveryCommandOfASingleServer() throws IOException {
        List<String> ofGroup = commands("domain/wildfly-host.cli", "domain/wildfly.cli").stream()
                .map(line -> line.replaceAll("(/| --)(profile|server-groups)=shop", "")).toList();

        // The single server's last commands are for its node id, which a group sets in another way.
        assertThat(ofGroup).containsSubsequence(commands("production/postgresql.cli", "production/wildfly.cli").stream()
                .takeWhile(line -> !line.startsWith("set started=")).toList());
    }

    private static List<String> commands(String first, String second) throws IOException {
        return (Files.readString(SETUP.resolve(first)) + Files.readString(SETUP.resolve(second))).lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }
}
