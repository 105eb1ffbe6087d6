// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetupTemplatesTest {
    private static SetupTemplates templates;
    private static Path setup;

    @BeforeAll
    static void complete(@TempDir Path directory) throws IOException {
        setup = directory.resolve("setup");
        PathUtils.copyDirectory(Path.of("src/dist/setup"), setup);
        templates = new SetupTemplates(Path.of("src/descriptions"), directory.resolve("scratch"));
        templates.complete(setup);
    }

    @Test
    void eachSetUpHasItsRecoveryAndKeepsItsNames() {
        assertThat(setup.resolve("production/payara.asadmin")).content().doesNotContain("@@").containsSubsequence(
                "automatic-recovery=true", "--target server-config -- -Dfish.payara.jts.RecoveryResynchTimeout=0\n",
                "password=${ENV\\=MQ_PASSWORD}", "deploy deploy/backstop.rar", "XATransaction backstopPool\n",
                "listenerPort=LP.ORDERS", "keepOrder=${ENV\\=MQ_KEEP_ORDER\\:}");
        assertThat(setup.resolve("domain/payara.asadmin")).content().doesNotContain("server-config")
                .contains("shop-config.transaction-service.automatic-recovery=true");
        assertThat(setup.resolve("domain/wildfly.cli")).content().doesNotContain("\n/subsystem")
                .contains("xa-data-source=shop:add", "connection-definitions=backstop:add", "recovery-username=",
                        "admin-objects=OrderPort/config-properties=keepOrder:add(value=\"${env.MQ_KEEP_ORDER: }\")");
        assertThat(setup.resolve("kubernetes/server.xml")).content()
                .contains("recoverOnStartup=\"true\"", "password=\"${MQ_PASSWORD}\"")
                .containsSubsequence("<dataSource id=\"orders\"", "BackstopXADataSource", "/jdbc/postgresql.jar",
                        "/jdbc/backstop-postgresql.jar", "socketTimeout=\"60\"", "<dataSource id=\"journal\"",
                        "password=\"${JOURNAL_DB_PASSWORD}\"").doesNotContain("drivers/");
    }

    /** The wrapper's own test gives these properties to the real drivers. */
    @Test
    void eachDatabaseHasThePropertiesThatItsDriverWasTriedWith() throws IOException {
        List<String> tried = Files.readAllLines(Path.of("../../libraries/jdbc/src/test/resources/shipped-pools.txt"));

        assertThat(tried).hasSize(5).allSatisfy(line ->
                assertThat(setup.resolve("production/" + line.split(" ", 2)[0] + ".asadmin")).content()
                        .contains("--property '" + line.split(" ", 2)[1] + "' shop\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@@ port.yaml wildfly.cli ~ nowhere", "@@ port.yaml wildfly.cli ~ batch ~ nowhere ~ x"})
    void aLineThatTheWritersNoLongerHaveFailsTheBuild(String line, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("file"), line);

        assertThatThrownBy(() -> templates.complete(directory)).hasMessageContaining("nowhere");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script needs a POSIX shell")
    void eachPreBootFileGetsItsOwnNodeIdOnce(@TempDir Path directory) throws Exception {
        String shipped = Files.readString(setup.resolve("production/preboot.asadmin"));
        Path first = Files.writeString(directory.resolve("a.asadmin"), shipped);
        Path second = Files.writeString(directory.resolve("server b.asadmin"), shipped.strip());

        assertThat(List.of(nodeId(first), nodeId(second))).containsOnly(0);
        String once = Files.readString(first);
        assertThat(nodeId(first)).isZero();

        String line = once.lines().filter(one -> one.contains("xa-servername")).findFirst().orElseThrow();
        assertThat(line).matches("set configs.config.server-config.\\S+=[0-9a-f]{16}");
        assertThat(first).hasContent(once);
        assertThat(second).content().containsPattern("=120\n#.*\nset .*xa-servername").doesNotContain(line);
        assertThat(nodeId(directory.resolve("misspelt.asadmin"))).isOne();
    }

    @ParameterizedTest
    @CsvSource({"exit 1, 1, false", "echo a.transaction-service.property.xa-servername=1, 0, false",
        "echo a.transaction-service.timeout-in-seconds=0, 0, true"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script needs a POSIX shell")
    void aDomainGetsANodeIdOnlyIfItShowsThatItHasNone(String answer, int exitCode, boolean isSet,
            @TempDir Path directory) throws Exception {
        String asadmin = "asadmin() ( if [ $1 = set ]; then touch changed; else " + answer + "; fi )\n";
        String script = Files.readString(setup.resolve("production/payara-node-id.sh"));

        assertThat(new ProcessBuilder("sh", "-c", asadmin + script).directory(directory.toFile()).start().waitFor())
                .isEqualTo(exitCode);

        assertThat(Files.exists(directory.resolve("changed"))).isEqualTo(isSet);
    }

    private static int nodeId(Path file) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", setup.resolve("production/payara-node-id.sh").toString(), file.toString())
                .start().waitFor();
    }
}
