// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static io.github.backstop.testing.database.Branch.codeOf;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_PROTO;
import static javax.transaction.xa.XAException.XAER_RMERR;
import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAException.XA_HEURCOM;
import static javax.transaction.xa.XAException.XA_HEURHAZ;
import static javax.transaction.xa.XAException.XA_HEURMIX;
import static javax.transaction.xa.XAException.XA_HEURRB;
import static javax.transaction.xa.XAException.XA_RBROLLBACK;
import static javax.transaction.xa.XAResource.XA_OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.jdbc.internal.Decision;
import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.DriverLogin;
import io.github.backstop.jdbc.internal.DriverSettings;
import io.github.backstop.jdbc.internal.Outcome;
import io.github.backstop.testing.database.Branch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the wrapper makes of answers that prove little, and of decisions from before a restart. */
@Tag("adapter")
class UnreliableDriverTest extends WrapperFixture {
    private final ScriptedDriver.Script database = new ScriptedDriver.Script();
    private CompletingXADataSource source;

    @BeforeEach
    void create() {
        ScriptedDriver.BY_DATABASE.put(name, database);
        source = wrapper(ScriptedDriver.class.getName());
        source.setDatabaseName(name);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, XAER_RMERR, XAER_NOTA, XAER_PROTO, XA_RBROLLBACK, XA_HEURHAZ})
    void noCodeForALostConnectionLosesTheCommit(int code) throws Exception {
        failCommit(code);

        database.code = null;
        database.scanFails = false;

        awaitCompleter();
        assertThat(database.ended).containsExactly("commit");
    }

    @Test
    void aNullInAScanIsSkipped() throws Exception {
        Branch branch = prepared();
        database.listsNull = true;

        assertThat(branch.resource().recover(XAResource.TMSTARTRSCAN)).containsExactly(branch.id());
    }

    @Test
    void aScanThatFailsProvesNothing() throws Exception {
        failCommit(XAER_NOTA);
        int before = database.scans.get();
        await().until(() -> database.scans.get() >= before + 3);
        assertThat(shown("PendingBranches")).singleElement().asString().contains("COMMIT", "no scan");

        database.code = null;

        awaitCompleter();
        assertThat(database.ended).containsExactly("commit");
    }

    @Test
    void aBranchThatAFailoverHidesIsReportedAndCommittedWhenItAppears() throws Exception {
        source.setWatchSeconds(3600);
        Branch branch = prepared();
        database.prepared.clear();
        assertThat(codeOf(branch::commit)).isEqualTo(XAER_NOTA);
        awaitLog("BSTP5002E");
        awaitLog("BSTP5000I");

        database.prepared.add(branch.id());
        source.getXAConnection().getXAResource().rollback(branch.id());

        awaitCompleter();
        assertThat(database.ended).containsExactly("commit");
    }

    @Test
    void aHeuristicOutcomeReachesTheServerUnchanged() throws Exception {
        database.code = XA_HEURMIX;

        assertThat(codeOf(prepared()::commit)).isEqualTo(XA_HEURMIX);

        awaitLog("BSTP5001E");
        assertThat(files()).isEmpty();
    }

    @Test
    void aLaterHeuristicOutcomeStaysPendingUntilItIsForgotten() throws Exception {
        Branch branch = failCommit(XA_HEURRB);
        database.scanFails = false;

        await().untilAsserted(() -> assertThat(shown("PendingBranches")).singleElement().asString()
                .contains("heuristic"));
        XAResource recovery = source.getXAConnection().getXAResource();
        assertThat(codeOf(() -> recovery.commit(branch.id(), false))).isEqualTo(XA_HEURRB);
        recovery.forget(branch.id());

        awaitCompleter();
        awaitLog("BSTP5001E");
    }

    @Test
    void aHeuristicOutcomeThatAgreesIsForgotten() throws Exception {
        failCommit(XA_HEURCOM);
        database.scanFails = false;

        awaitCompleter();

        assertThat(database.ended).containsExactly("forget");
    }

    @Test
    void aSavedCommitIsResumedAlthoughTheOnlyAttemptToConnectFailed() throws Exception {
        save(name);
        database.down = true;
        source.setPassword("sesame");

        assertThatThrownBy(source::getXAConnection).hasMessageContaining("down").hasNoCause()
                .hasFieldOrPropertyWithValue("SQLState", "08001").hasFieldOrPropertyWithValue("errorCode", 17);
        assertThat(shown("PendingBranches")).hasSize(1);
        assertThat(shown("UnclaimedDecisions")).isEmpty();
        database.down = false;

        awaitCompleter();
        assertThat(database.ended).containsExactly("commit");
    }

    @Test
    void aCommitForAnotherAddressIsUnclaimedUntilRecoveryFindsItsBranch() throws Exception {
        BranchId branch = save("moved");
        Path damaged = Files.createFile(state.resolve("jdbc/damaged.commit"));
        XAResource recovery = source.getXAConnection().getXAResource();
        assertThat(shown("UnclaimedDecisions")).satisfiesExactly(
                line -> assertThat(line).contains("COMMIT " + damaged, "cut short"),
                line -> assertThat(line).contains("COMMIT " + branch, "no data source"));
        Files.delete(damaged);

        assertThat(codeOf(() -> recovery.rollback(branch))).isIn(XA_OK, XAER_RMFAIL);

        awaitCompleter();
        assertThat(database.ended).containsExactly("commit");
    }

    @Test
    void aPoolHearsEventsFromTheConnectionThatItHolds() throws Exception {
        XAConnection connection = source.getXAConnection();
        List<Object> closed = new ArrayList<>();
        List<Object> broken = new ArrayList<>();
        connection.addConnectionEventListener(new ConnectionEventListener() {
            @Override
            public void connectionClosed(ConnectionEvent event) {
                closed.add(event.getSource());
            }

            @Override
            public void connectionErrorOccurred(ConnectionEvent event) {
                broken.add(event.getSource());
            }
        });
        database.listener.connectionClosed(new ConnectionEvent(source.getXAConnection()));
        database.code = 0;
        assertThat(codeOf(new Branch(newId(), connection.getXAResource()).prepared()::commit)).isEqualTo(XAER_RMFAIL);
        database.code = null;

        assertThatThrownBy(connection::getConnection).hasMessageContaining("closed after an interrupted");

        assertThat(closed).containsExactly(connection);
        assertThat(broken).containsExactly(connection);
        awaitCompleter();
    }

    private BranchId save(String databaseName) throws SQLException {
        BranchId branch = newId();
        database.prepared.add(branch);
        DecisionFiles files = new DecisionFiles(state.resolve("jdbc"));
        DriverSettings settings = new DriverSettings("", Map.of("databaseName", databaseName), "", null);
        files.save(new Decision(branch, Outcome.COMMIT,
                new DriverLogin(name, settings, "", "", files, Duration.ZERO).account()));
        return branch;
    }

    private Branch prepared() throws SQLException, XAException {
        return new Branch(newId(), source.getXAConnection().getXAResource()).prepared();
    }

    private Branch failCommit(int code) throws SQLException, XAException {
        Branch branch = prepared();
        database.code = code;
        database.scanFails = true;
        assertThat(codeOf(branch::commit)).isEqualTo(XAER_RMFAIL);
        return branch;
    }
}
