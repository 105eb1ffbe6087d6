// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.backstop.port.internal.platform.JdbcPool;
import io.github.backstop.port.internal.platform.JdbcPool.Enlistment;
import io.github.backstop.port.internal.platform.Product;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSourceFindingsTest {

    private static final String BACKSTOP = "io.github.backstop.postgresql.BackstopXADataSource";

    @Test
    void postgresqlNeedsBackstopsDataSourceWithASocketTimeout() {
        List<Finding> found = DataSourceFindings.of(Product.LIBERTY, List.of(
                pool("plain", "org.postgresql.xa.PGXADataSource", Enlistment.XA, true),
                pool("patient", BACKSTOP, Enlistment.XA, false),
                pool("right", BACKSTOP, Enlistment.XA, true),
                pool("other", "com.ibm.db2.jcc.DB2XADataSource", Enlistment.XA, false)));

        assertThat(found).filteredOn(finding -> !finding.rule().isEmpty()).extracting(Finding::rule, Finding::subject)
                .containsExactly(tuple("PLAIN_POSTGRESQL_XA", "data source plain"),
                        tuple("NO_SOCKET_TIMEOUT", "data source patient"),
                        tuple("DATA_SOURCE_NOT_VERIFIED", "data source other"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, writes its rows again", "LOCAL, a broken connection",
        "XA_WITHOUT_RECOVERY, no-recovery=true", "UNKNOWN, may not be XA"})
    void aDataSourceThatIsNotFoundSafeGetsANoteWhateverItsClass(Enlistment enlistment, String risk) {
        Finding first = DataSourceFindings.of(Product.LIBERTY, List.of(
                pool("shop", BACKSTOP, enlistment, true))).get(0);

        assertThat(first.severity()).isEqualTo(Finding.Severity.NOTE);
        assertThat(first.text()).contains(risk);
    }

    @ParameterizedTest
    @CsvSource({"PAYARA, com.ibm.db2.jcc.DB2XADataSource, WARNING PLAIN_XA_DATA_SOURCE",
        "LIBERTY, org.mariadb.jdbc.MariaDbDataSource, WARNING PLAIN_XA_DATA_SOURCE",
        "WILDFLY, org.apache.derby.jdbc.ClientXADataSource, WARNING PLAIN_XA_DATA_SOURCE",
        "LIBERTY, org.apache.derby.jdbc.ClientXADataSource, NOTE DATA_SOURCE_NOT_VERIFIED",
        "WILDFLY, com.ibm.db2.jcc.DB2XADataSource, NOTE DATA_SOURCE_NOT_VERIFIED",
        "PAYARA, io.github.backstop.jdbc.CompletingXADataSource, ''"})
    void aDriversOwnClassFailsTheCheckWhereItLosesRows(Product server, String className, String expected) {
        assertThat(DataSourceFindings.of(server, List.of(pool("shop", className, Enlistment.XA, false))).stream()
                .filter(found -> !found.rule().isEmpty()).map(found -> found.severity() + " " + found.rule())
                .collect(Collectors.joining())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"jdbc/journal, LOCAL, false", "jdbc/journal jdbc/shop, LOCAL, true", "jdbc/journal, XA, true"})
    void theJournalsPoolIsOmittedUnlessBeansMayShareIt(String names, Enlistment enlistment, boolean listed) {
        JdbcPool pool = new JdbcPool("pool", List.of(names.split(" ")), "a.Driver", enlistment, true, List.of());

        assertThat(DataSourceFindings.of(Product.PAYARA, List.of(pool), "jdbc/journal"))
                .filteredOn(found -> found.subject().equals("data source pool")).hasSize(listed ? 1 : 0);
    }

    private static JdbcPool pool(String name, String className, Enlistment enlistment, boolean socketTimeout) {
        return new JdbcPool(name, List.of(name), className, enlistment, socketTimeout, List.of());
    }
}
