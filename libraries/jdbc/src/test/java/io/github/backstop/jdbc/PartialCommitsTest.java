// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static io.github.backstop.testing.database.Branch.codeOf;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAException.XA_HEURCOM;
import static javax.transaction.xa.XAException.XA_HEURHAZ;
import static javax.transaction.xa.XAException.XA_HEURMIX;
import static javax.transaction.xa.XAException.XA_HEURRB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.testing.database.Branch;
import java.sql.SQLException;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which ends of a branch count as partial commits, and which commits a port may leave to the data source. */
class PartialCommitsTest extends WrapperFixture {
    private final ScriptedDriver.Script database = new ScriptedDriver.Script();
    private final PartialCommits counts = PartialCommits.ofThisServer();
    private CompletingXADataSource source;

    @BeforeEach
    void create() {
        ScriptedDriver.BY_DATABASE.put(name, database);
        source = wrapper(ScriptedDriver.class.getName());
        source.setDatabaseName(name);
        counts.takeUnreported();
    }

    @Test
    void aRefusedCommitCountsOnceAndIsNeverCalledComplete() throws Exception {
        Branch branch = prepared();
        database.prepared.clear();

        assertThat(codeOf(branch::commit)).isEqualTo(XAER_NOTA);

        awaitLog("BSTP2811I");
        assertThat(log.lines()).filteredOn(line -> line.contains(name)).noneMatch(line -> line.contains("complete"));
        assertThat(counted()).containsExactly("BSTP5002E 1");
        assertThat(isTakenOver(branch.id())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {XA_HEURCOM, XA_HEURRB, XA_HEURMIX, XA_HEURHAZ})
    void aHeuristicOutcomeCountsUnlessItAgrees(int code) throws Exception {
        database.code = code;

        assertThat(codeOf(prepared()::commit)).isEqualTo(code);
        assertThat(counted()).isEqualTo(code == XA_HEURCOM ? List.of() : List.of("BSTP5001E 1"));
        assertThat(codeOf(prepared()::rollback)).isEqualTo(code);
        assertThat(counted()).isEqualTo(code == XA_HEURRB ? List.of() : List.of("BSTP5001E 1"));
    }

    @Test
    void aHeuristicOutcomeOfARepeatedCommitCountsOnceAndIsNeverCalledComplete() throws Exception {
        Branch branch = interruptCommit(XA_HEURRB);
        database.scanFails = false;
        awaitLog("BSTP5001E");

        source.getXAConnection().getXAResource().forget(branch.id());

        awaitLog("BSTP2811I");
        assertThat(counted()).containsExactly("BSTP5001E 1");
        assertThat(log.lines()).filteredOn(line -> line.contains(name)).noneMatch(line -> line.contains("complete"));
    }

    @Test
    void anInterruptedCommitIsTakenOverEvenIfItIsOverWhenThePortAsks() throws Exception {
        Branch branch = interruptCommit(XAER_RMFAIL);
        database.code = null;
        awaitLog("BSTP2811I");
        XAResource recovery = source.getXAConnection().getXAResource();
        // The line is logged a moment before the branch counts as finished, and until then a server must try again.
        await().untilAsserted(() -> assertThat(codeOf(() -> recovery.commit(branch.id(), false))).isZero());

        assertThat(isTakenOver(branch.id())).isTrue();
        assertThat(isTakenOver(newId())).isFalse();
        assertThat(counted()).isEmpty();
        assertThat(log.lines()).anyMatch(line -> line.endsWith(branch.id() + " is complete"));
    }

    private List<String> counted() {
        return counts.takeUnreported().stream().map(tally -> tally.logId() + " " + tally.count()).toList();
    }

    private static boolean isTakenOver(Xid xid) {
        return DataSources.haveTakenOverCommit(xid.getFormatId(), xid.getGlobalTransactionId());
    }

    private Branch prepared() throws SQLException, XAException {
        Branch branch = new Branch(newId(), source.getXAConnection().getXAResource());
        branch.resource().start(branch.id(), XAResource.TMNOFLAGS);
        return branch.prepared();
    }

    private Branch interruptCommit(int code) throws SQLException, XAException {
        Branch branch = prepared();
        database.code = code;
        database.scanFails = true;
        assertThat(codeOf(branch::commit)).isEqualTo(XAER_RMFAIL);
        return branch;
    }
}
