// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.JdbcPool;
import io.github.backstop.platform.JdbcPool.Enlistment;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class RecoveryFindingsTest {
    private static final JdbcPool SHOP = JdbcPool.of("jdbc/shop", JdbcPool.BACKSTOP_POSTGRESQL, Enlistment.XA,
            Map.of("ServerName", "db", "DatabaseName", "shop"));

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();

    public record Branch(String xid, String outcome, String database, long ageSeconds, String lastFailure) { }

    public record Scan(String status, String reason) { }

    public interface Scanning {
        List<Branch> getPendingBranches();

        default List<Branch> getUnclaimedDecisions() {
            return List.of();
        }

        default void startScan(String database, String user) { }

        Scan awaitScan(String database, String user);
    }

    private record DataSource(String status, String outcome, long age) implements Scanning {
        @Override
        public List<Branch> getPendingBranches() {
            return List.of(new Branch("1_AQ==_AQ==", outcome, "jdbc:postgresql://db:5432/shop", age, "why"));
        }

        @Override
        public Scan awaitScan(String database, String user) {
            return database.equals("jdbc:postgresql://db/shop") ? new Scan(status, "why") : null;
        }
    }

    @ParameterizedTest
    @CsvSource({"WORKS, UNKNOWN, 59, ''", "WORKS, UNKNOWN, 60, WARNING BRANCH_OVERDUE",
        "WORKS, ROLLBACK, 60, WARNING BRANCH_OVERDUE", "REFUSED, COMMIT, 0, ERROR RECOVERY_SCAN_REFUSED",
        "DOWN, ROLLBACK, 600, NOTE DATABASE_DOWN", "DOWN, COMMIT, 60, NOTE DATABASE_DOWN; WARNING BRANCH_OVERDUE",
        "LOGIN_REFUSED, COMMIT, 0, WARNING DATABASE_LOGIN_REFUSED",
        "NOT_CHECKED, COMMIT, 0, UNCHECKED", "OF_A_LATER_RELEASE, COMMIT, 0, UNCHECKED"})
    void aRefusedScanAndAnOverdueBranchFail(String scan, String outcome, long age, String expected) throws JMException {
        register("DatabaseTransactions", new DataSource(scan, outcome, age));

        assertThat(findings(SHOP)).isEqualTo(expected);
    }

    @Test
    void theAdaptersBranchesCountWhileNoDataSourceAnswers() throws JMException {
        register("Transactions", new DataSource("", "UNKNOWN", 60));

        assertThat(findings(SHOP)).isEqualTo("UNCHECKED; WARNING BRANCH_OVERDUE");
    }

    @Test
    void aPoolThatWasRemovedIsNotAsked() throws JMException {
        register("DatabaseTransactions", new DataSource("REFUSED", "COMMIT", 0));

        assertThat(findings()).isEmpty();
    }

    private void register(String type, Scanning bean) throws JMException {
        jmx.registerMBean(new StandardMBean(bean, Scanning.class, true),
                new ObjectName("io.github.backstop:id=a,type=" + type));
    }

    private String findings(JdbcPool... pools) {
        return RecoveryFindings.of(jmx, List.of(pools)).stream()
                .map(found -> (found.severity() + " " + found.rule()).strip()).collect(Collectors.joining("; "));
    }
}
