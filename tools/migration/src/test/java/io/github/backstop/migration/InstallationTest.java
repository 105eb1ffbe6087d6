// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The written files have all that the installation page requires. */
class InstallationTest {
    @TempDir
    private Path directory;

    @Test
    void crashRecoveryIsOnAlsoForAFactoryWithoutXaOrAUser() throws Exception {
        TestCell cell = new TestCell(directory).factory("XAEnabled='false'", "");
        cell.migrate();

        assertThat(cell.written("payara.sh")).contains("transaction-service.automatic-recovery=true\n")
                .containsPattern("--transactionsupport XATransaction .* recovery_");
        assertThat(cell.written("wildfly.cli")).contains("recovery-username=", "recovery-password=",
                "jboss.tx.node.id");
    }

    @Test
    void aPoisonMessageDoesNotFailReadiness() throws Exception {
        TestCell cell = new TestCell(directory);
        cell.migrate();

        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-jvm.options")) {
            assertThat(cell.written(file)).containsPattern("backstop.health.down(:add\\(value)?=ADAPTER_STOPPED\\)?\n");
        }
    }

    @Test
    void outageDetectionIsSuggestedAndNotSet() throws Exception {
        TestCell cell = new TestCell(directory);

        assertThat(cell.migrate()).contains("BSTP2405I consider outageDetection=true on lp/ClaimsPort");
        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(file)).doesNotContain("outageDetection")
                    .contains("applicationSessions", "WEBSPHERE");
        }
    }

    @Test
    void libertyGetsThreadsForPortsThatKeepThem() throws Exception {
        TestCell cell = new TestCell(directory).specification("nonASFTimeout=5000", "maxPoolDepth=20");
        cell.migrate();

        assertThat(cell.written("liberty-server.xml")).contains("<executor coreThreads=\"25\"/>");
    }
}
