// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.backstop.port.internal.platform.JdbcPool;
import io.github.backstop.port.internal.platform.JdbcPool.Enlistment;
import io.github.backstop.port.internal.platform.Product;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSourceFindingsTest {

    private static final String BACKSTOP = "io.github.backstop.postgresql.BackstopXADataSource";

    @Test
    void postgresqlNeedsBackstopsDataSourceWithASocketTimeout() {
        List<Finding> found = DataSourceFindings.of(Product.LIBERTY, List.of(
                new JdbcPool("plain", "org.postgresql.xa.PGXADataSource", Enlistment.XA, true),
                new JdbcPool("patient", BACKSTOP, Enlistment.XA, false),
                new JdbcPool("right", BACKSTOP, Enlistment.XA, true),
                new JdbcPool("other", "com.ibm.db2.jcc.DB2XADataSource", Enlistment.XA, false)));

        assertThat(found).filteredOn(finding -> !finding.rule().isEmpty()).extracting(Finding::rule, Finding::subject)
                .containsExactly(tuple("PLAIN_POSTGRESQL_XA", "data source plain"),
                        tuple("NO_SOCKET_TIMEOUT", "data source patient"),
                        tuple("DATA_SOURCE_NOT_VERIFIED", "data source other"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, writes its rows again", "LOCAL, is not XA", "XA_WITHOUT_RECOVERY, no-recovery=true",
        "UNKNOWN, may not be XA"})
    void aDataSourceThatIsNotFoundSafeGetsANoteWhateverItsClass(Enlistment enlistment, String risk) {
        Finding first = DataSourceFindings.of(Product.LIBERTY, List.of(
                new JdbcPool("shop", BACKSTOP, enlistment, true))).get(0);

        assertThat(first.severity()).isEqualTo(Finding.Severity.NOTE);
        assertThat(first.text()).contains(risk);
    }
}
