// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.internal.platform.Product;
import io.github.backstop.port.internal.platform.ServerSetup;
import io.github.backstop.port.internal.platform.JdbcPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerFindingsTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    void payaraAsInstalledNeitherRecoversNorTimesOut() {
        ServerSetup payara = new ServerSetup(Product.PAYARA, Duration.ZERO, Duration.ZERO, false, List.of(), List.of(),
                "", List.of());

        assertThat(rules(ServerFindings.of(payara))).containsExactly("CRASH_RECOVERY_OFF", "TRANSACTION_TIMEOUT");
        assertThat(ServerFindings.recoveryPool(payara, "QM1")).map(Finding::rule).contains("NO_RECOVERY_POOL");
    }

    @Test
    void payaraNeedsAPoolForEachQueueManager() {
        ServerSetup payara = new ServerSetup(Product.PAYARA, LIMIT, LIMIT, true, List.of("QM1"), List.of(), "",
                List.of());

        assertThat(rules(ServerFindings.of(payara))).isEmpty();
        assertThat(ServerFindings.recoveryPool(payara, "QM1")).isEmpty();
        assertThat(ServerFindings.recoveryPool(payara, "QM2")).isPresent();
        assertThat(ServerFindings.of(payara)).filteredOn(found -> found.severity() == Finding.Severity.UNCHECKED)
                .map(Finding::remedy).anySatisfy(remedy -> assertThat(remedy)
                        .contains("ping-connection-pool", "disable-distributed-transaction-logging"));
    }

    @Test
    void wildFlyNeedsItsOwnNodeIdAndALoginForRecovery() {
        ServerSetup wildFly = new ServerSetup(Product.WILDFLY, LIMIT, LIMIT, true, List.of(),
                List.of("java:/jms/orders"), "1", List.of());

        assertThat(rules(ServerFindings.of(wildFly))).containsExactly("DEFAULT_NODE_ID", "NO_RECOVERY_LOGIN");
        assertThat(ServerFindings.recoveryPool(wildFly, "QM1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, TRANSACTION_TIMEOUT", "60, TIMEOUT_NOT_APPLIED"})
    void aTimeoutThatPayaraHasOnlySavedIsNotTakenToBeInForce(int inForce, String rule) {
        assertThat(rules(ServerFindings.of(new ServerSetup(Product.PAYARA, Duration.ofSeconds(inForce), LIMIT, true,
                List.of(), List.of(), "", List.of())))).containsExactly(rule);
    }

    @Test
    void aReceiveMustLeaveTheBeanHalfOfTheTransaction() {
        assertThat(ServerFindings.receiveTimeout(liberty(), "port", Duration.ofSeconds(60))).isEmpty();
        assertThat(ServerFindings.receiveTimeout(liberty(), "port", Duration.ofSeconds(61))).map(Finding::remedy)
                .contains("set nonASFTimeout=12000");
    }

    @Test
    void stateIsNotKeptBelowAFileOrInMicrosTemporaryDirectory() throws IOException {
        Properties micro = new Properties();
        micro.setProperty("com.sun.aas.instanceRoot", "/tmp/payaramicro-rt123tmp");

        assertThat(ServerFindings.storage(Files.createFile(directory.resolve("file")).resolve("state"), micro))
                .filteredOn(finding -> finding.rule().equals("STATE_NOT_KEPT")).extracting(Finding::remedy)
                .containsExactly("start it with the same --rootdir each time",
                        "make it writable, or set stateDirectory");
    }

    private static ServerSetup liberty() {
        return new ServerSetup(Product.LIBERTY, LIMIT, LIMIT, true, List.of(), List.of(), "", List.of());
    }

    private static List<String> rules(List<Finding> found) {
        return found.stream().map(Finding::rule).filter(rule -> !rule.isEmpty()).toList();
    }
}
