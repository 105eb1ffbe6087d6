// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static io.github.backstop.testing.database.Branch.codeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.platform.recovery.DatabaseFault;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.testing.database.Branch;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.XAConnection;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a failure leaves behind, for the next user of its connection and for the port. */
@Tag("adapter")
class FailedTransactionTest extends DatabaseFixture {
    private final long began = System.nanoTime();

    @BeforeAll
    static void createTrigger() throws SQLException {
        database.sql("create function refuse() returns trigger language plpgsql as $$ begin raise 'no'; end $$;"
                + "create constraint trigger late after insert on booking initially deferred for each row "
                + "when (new.id = 'forbidden') execute function refuse()");
    }

    @BeforeEach
    void startWithOneRow(@TempDir Path state) throws SQLException {
        database.sql("delete from booking; insert into booking values ('taken')");
        source.setStateDirectory(state.toString());
    }

    @ParameterizedTest
    @CsvSource({"taken, false, 23505", "taken, true, 23505", "forbidden, false, P0001", "forbidden, true, P0001"})
    void afterARefusalTheConnectionWorksWithoutARollback(String row, boolean onePhase, String sqlState)
            throws Exception {
        XAConnection pooled = source.getXAConnection();
        Branch bad = Branch.insert(pooled, new BranchId(1, "AQ==", "AQ=="), row);

        assertThat(codeOf(onePhase ? () -> bad.resource().commit(bad.id(), true) : bad::prepare)).isNotZero();
        assertNoted(DatabaseFault.REFUSED, sqlState);
        Branch.insert(pooled, new BranchId(1, "Ag==", "AQ=="), "good").prepared().commit();

        assertThat(database.sql("select id from booking")).containsExactlyInAnyOrder("taken", "good");
        assertThat(DataSources.failureSince(began)).isEmpty();
    }

    @Test
    void aStatementThatEndsItsOwnSessionIsNoOutage() throws Exception {
        Statement statement = source.getXAConnection().getConnection().createStatement();

        assertThatThrownBy(() -> statement.execute("select pg_terminate_backend(pg_backend_pid())"))
                .isInstanceOf(SQLException.class);

        assertNoted(DatabaseFault.CONNECTION_LOST, "57P01");
    }

    @Test
    void aStoppedDatabaseIsUnreachable() {
        database.stop("fast");

        assertThatThrownBy(source::getXAConnection).isInstanceOf(SQLException.class);

        assertNoted(DatabaseFault.UNREACHABLE, "08001");
    }

    private void assertNoted(DatabaseFault fault, String sqlState) {
        DataSources.Note note = DataSources.failureSince(began).orElseThrow();
        assertThat(note.fault()).isEqualTo(fault);
        assertThat(FailureCause.of(note.failure()).chain().trace()).contains("SQL state " + sqlState);
    }
}
