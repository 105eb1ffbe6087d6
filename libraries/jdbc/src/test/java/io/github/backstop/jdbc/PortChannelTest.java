// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static io.github.backstop.platform.recovery.DatabaseFault.CONNECTION_LOST;
import static io.github.backstop.platform.recovery.DatabaseFault.UNREACHABLE;
import static io.github.backstop.testing.database.Branch.codeOf;
import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAResource.TMJOIN;
import static javax.transaction.xa.XAResource.TMNOFLAGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.formats.internal.BuildVersion;
import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.platform.recovery.DataSources.Note;
import io.github.backstop.platform.recovery.DatabaseFault;
import io.github.backstop.testing.database.Branch;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import javax.sql.ConnectionEvent;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a port learns from the data sources after a failure, and what it has them roll back. */
class PortChannelTest extends WrapperFixture {
    private final ScriptedDriver.Script database = new ScriptedDriver.Script();
    private final long began = System.nanoTime();
    private CompletingXADataSource source;

    @BeforeEach
    void create() {
        ScriptedDriver.BY_DATABASE.put(name, database);
        source = sourceFor(name);
    }

    @Test
    void theJarNamesItsRelease() throws SQLException {
        source.getXAConnection().close();

        assertThat(DataSources.releases(ManagementFactory.getPlatformMBeanServer())).contains(BuildVersion.text());
    }

    @Test
    void aRefusedConnectionIsNotedWithoutItsPasswordForThisThreadAndThisDeliveryAlone() {
        source.setPassword("open-sesame");
        database.down = true;

        Throwable refused = catchThrowable(source::getXAConnection);

        assertThat(DataSources.failureSince(began)).contains(new Note(UNREACHABLE, refused));
        assertThat(refused).hasNoCause().hasMessageNotContaining("sesame");
        assertThat(DataSources.failureSince(System.nanoTime() + 1)).isEmpty();
        assertThat(CompletableFuture.supplyAsync(() -> DataSources.failureSince(began), PortChannelTest::elsewhere)
                .join()).isEmpty();
    }

    @Test
    void aFailedStartIsForgottenOnlyWhenTheSameDatabaseStartsABranch() throws Exception {
        database.refusals.put("start", new XAException(XAER_RMFAIL));
        Throwable stale = catchThrowable(() -> started(source));
        database.refusals.clear();

        started(sourceFor(name + "-other"));
        assertThat(DataSources.failureSince(began)).contains(new Note(UNREACHABLE, stale));

        started(source);
        assertThat(DataSources.failureSince(began)).isEmpty();
    }

    @Test
    void furtherUseOfALostConnectionNeitherHidesTheReasonNorMakesItAnOutage() throws Exception {
        XAConnection connection = source.getXAConnection();
        XAResource resource = connection.getXAResource();
        SQLException reason = new SQLException("packet too large", "08S01");
        database.refusals.put("start", new XAException(XAER_RMFAIL));

        database.listener.connectionErrorOccurred(new ConnectionEvent(connection));
        database.listener.connectionErrorOccurred(new ConnectionEvent(connection, reason));
        database.listener.connectionErrorOccurred(new ConnectionEvent(connection, new SQLException("closed")));
        assertThat(codeOf(() -> resource.start(newId(), TMJOIN))).isEqualTo(XAER_RMFAIL);

        assertThat(DataSources.failureSince(began)).contains(new Note(CONNECTION_LOST, reason));
    }

    @ParameterizedTest
    @CsvSource({"103, 23503, REFUSED", "100, , REFUSED", "-7, 40001, REFUSED", "0, 08000, CONNECTION_LOST",
        "-7, , CONNECTION_LOST", "-3, 40003, CONNECTION_LOST"})
    void aFailedPrepareIsNotedAndMayStillBeRolledBack(int code, String sqlState, DatabaseFault fault) throws Exception {
        XAException answer = new XAException(code);
        answer.initCause(new SQLException("no", sqlState));
        database.refusals.put("prepare", answer);
        Branch branch = started(source);

        assertThat(codeOf(branch::prepare)).isNotZero();
        awaitCompleter();

        assertThat(DataSources.failureSince(began)).contains(new Note(fault, answer));
        assertThat(codeOf(branch::rollback)).isZero();
    }

    @Test
    void onlyThisThreadsUndecidedBranchOfThatTransactionIsRolledBack() throws Exception {
        Branch other = started(source).prepared();
        Branch abandoned = started(source).prepared();
        String transaction = BranchId.of(abandoned.id()).transaction();
        BranchId ofMessage = new BranchId(1, transaction, "Ag==");

        CompletableFuture.runAsync(() -> rollBack(ofMessage), PortChannelTest::elsewhere).join();
        rollBack(new BranchId(2, transaction, "Ag=="));
        assertThat(database.ended).isEmpty();

        rollBack(ofMessage);
        rollBack(ofMessage);
        assertThat(database.prepared).containsExactly(other.id());
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP6300W")).hasSize(1);
        other.commit();
    }

    @Test
    void anAbandonedBranchIsRolledBackWhenItsDatabaseIsBack() throws Exception {
        Branch abandoned = started(source).prepared();
        database.code = XAER_RMFAIL;

        rollBack(abandoned.id());
        assertThat(shown("PendingBranches")).singleElement().asString().startsWith("ROLLBACK");
        database.code = null;

        awaitCompleter();
        assertThat(database.ended).containsExactly("rollback");
    }

    private CompletingXADataSource sourceFor(String databaseName) {
        CompletingXADataSource created = wrapper(ScriptedDriver.class.getName());
        created.setUniqueName(databaseName);
        created.setDatabaseName(databaseName);
        return created;
    }

    private static Branch started(CompletingXADataSource on) throws SQLException, XAException {
        Branch branch = new Branch(newId(), on.getXAConnection().getXAResource());
        branch.resource().start(branch.id(), TMNOFLAGS);
        return branch;
    }

    private static void rollBack(Xid branch) {
        DataSources.rollBackAbandoned(branch.getFormatId(), branch.getGlobalTransactionId());
    }

    private static void elsewhere(Runnable task) {
        new Thread(task).start();
    }
}
