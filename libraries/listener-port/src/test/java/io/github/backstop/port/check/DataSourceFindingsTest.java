// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.backstop.platform.JdbcPool;
import io.github.backstop.platform.JdbcPool.Enlistment;
import io.github.backstop.platform.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    @CsvSource({"PAYARA, xaDataSourceClass, org.postgresql.xa.PGXADataSource, WARNING WRAPPED_POSTGRESQL_XA",
        "WILDFLY, XaDataSourceClass, ' org.postgresql.xa.PGXADataSource ', WARNING WRAPPED_POSTGRESQL_XA",
        "LIBERTY, xadatasourceclass, org.postgresql.xa.PGXADataSource, WARNING WRAPPED_POSTGRESQL_XA",
        "PAYARA, xaDataSourceClass, org.mariadb.jdbc.MariaDbDataSource, ''"})
    void theWrapperIsNotEnoughForPostgresql(Product server, String property, String driver, String expected) {
        JdbcPool pool = JdbcPool.of("shop", JdbcPool.WRAPPER, Enlistment.XA, Map.of(property, driver));

        assertThat(DataSourceFindings.of(server, List.of(pool)).stream().filter(found -> !found.rule().isEmpty())
                .map(found -> found.severity() + " " + found.rule()).collect(Collectors.joining())).isEqualTo(expected);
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
    @CsvSource({"PAYARA, org.postgresql.ds.PGSimpleDataSource, LOCAL", "WILDFLY, '', LOCAL", "LIBERTY, '', UNKNOWN"})
    void aPoolWithoutXaCanLoseRowsOnPostgresql(Product server, String className, Enlistment enlistment) {
        Finding first = DataSourceFindings.of(server, List.of(pool("shop", className, enlistment, true))).get(0);

        assertThat(first.text()).contains("On PostgreSQL without XA", "loses the rows", "Only " + BACKSTOP);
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
        JdbcPool pool = JdbcPool.of("pool", List.of(names.split(" ")), "a.Driver", enlistment, Map.of(), List.of());

        assertThat(DataSourceFindings.of(Product.PAYARA, List.of(pool), "jdbc/journal"))
                .filteredOn(found -> found.subject().equals("data source pool")).hasSize(listed ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            URL          | jdbc:mysql://db/audit             | 2
            URL          | jdbc:mysql://other/shop           | 2
            xaProperties | sslMode=REQUIRED; portNumber=3307 | 2
            URL          | jdbc:mysql://db/shop?password=x   | 0
            xaProperties | sslMode=REQUIRED                  | 0
            user         | auditor                           | 0""")
    void aUniqueNameMayBeRepeatedOnlyForTheSameAddress(String property, String value, int errors) {
        Map<String, String> first = Map.of("uniqueName", "shop", "URL", "jdbc:mysql://db/shop");
        Map<String, String> second = new HashMap<>(first);
        second.put(property, value);

        assertThat(DataSourceFindings.of(Product.WILDFLY, List.of(
                JdbcPool.of("shop", JdbcPool.WRAPPER, Enlistment.XA, first),
                JdbcPool.of("audit", JdbcPool.WRAPPER, Enlistment.XA, second),
                JdbcPool.of("stock", JdbcPool.WRAPPER, Enlistment.XA, Map.of("uniqueName", "stock")))))
                .filteredOn(found -> found.severity() == Finding.Severity.ERROR).hasSize(errors)
                .allMatch(found -> found.rule().equals("UNIQUE_NAME_REPEATED"));
    }

    @ParameterizedTest
    @CsvSource({JdbcPool.WRAPPER + ", jdbc", BACKSTOP + ", postgresql"})
    void aDataSourcesOwnDirectoryMustKeepItsDecisions(String className, String subdirectory, @TempDir Path state)
            throws IOException {
        Path link = Files.createSymbolicLink(state.resolve(subdirectory), state.resolve("not-mounted"));
        List<JdbcPool> pools = Stream.of("", "relative").map(set -> JdbcPool.of("shop", className, Enlistment.XA,
                Map.of("uniqueName", "shop", "StateDirectory", set))).toList();

        assertThat(ServerFindings.storage(pools, state)).extracting(Finding::rule, Finding::subject, Finding::remedy)
                .containsExactly(tuple("STATE_NOT_KEPT", "state directory " + link + " of data source shop",
                                "make it writable, or set stateDirectory"),
                        tuple("STATE_NOT_KEPT", "data source shop", "set an absolute path"));
    }

    private static JdbcPool pool(String name, String className, Enlistment enlistment, boolean socketTimeout) {
        return JdbcPool.of(name, className, enlistment, Map.of("SocketTimeout", socketTimeout ? "60" : "0"));
    }
}
