// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static io.github.backstop.testing.database.Branch.codeOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_PROTO;
import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAException.XA_RBINTEGRITY;
import static javax.transaction.xa.XAResource.XA_OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.jdbc.internal.Account;
import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.jdbc.internal.Decision;
import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.Outcome;
import io.github.backstop.testing.database.Branch;
import io.github.backstop.testing.database.Network.Interrupted;
import io.github.backstop.testing.database.Network.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test is the transaction manager, and the database is real. */
@Tag("adapter")
class InterruptedTransactionTest extends DatabaseFixture {
    @TempDir
    Path state;

    @BeforeEach
    void startEmpty() throws Exception {
        database.sql("delete from booking");
        source.setStateDirectory(state.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"fast", "immediate", "cut"})
    void eachStepIsFinishedWhetherOrNotTheDatabaseHadActedOnIt(String fault) throws Exception {
        Branch undecided = insert("undecided").prepared();
        Branch late = insert("commit after the fault").prepared();
        List<Interrupted> calls = new ArrayList<>();
        for (boolean acted : List.of(false, true)) {
            Branch preparing = insert("prepare " + acted);
            calls.add(network.interrupt("PREPARE TRANSACTION '" + preparing.id(), acted, preparing::prepare));
            Branch committing = insert("commit " + acted).prepared();
            calls.add(network.interrupt("COMMIT PREPARED '" + committing.id(), acted, committing::commit));
            Branch rollingBack = insert("rollback " + acted).prepared();
            calls.add(network.interrupt("ROLLBACK PREPARED '" + rollingBack.id(), acted, rollingBack::rollback));
        }

        if (fault.equals("cut")) {
            network.set(Mode.REFUSING);
            network.cut();
        } else {
            database.stop(fault);
        }

        for (Interrupted call : calls) {
            assertThat(call.code().get()).as(call.statement()).isEqualTo(XAER_RMFAIL);
        }
        assertThat(codeOf(late::commit)).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(() -> late.resource().recover(XAResource.TMSTARTRSCAN))).isEqualTo(XAER_RMFAIL);
        assertThat(state.resolve("postgresql").toFile().list()).hasSize(7);
        database.start();
        network.set(Mode.OPEN);
        awaitCompleter();
        assertThat(rows()).containsExactlyInAnyOrder("commit false", "commit true", "commit after the fault");
        assertThat(database.prepared()).containsExactly(undecided.id().toString());
        assertThat(state.resolve("postgresql")).isEmptyDirectory();
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP2810W")).hasSize(7);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP2811I")).hasSize(7);
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2812W")).noneMatch(line -> line.contains("\n"));
        recovery().commit(undecided.id(), false);
        assertThat(rows()).contains("undecided");
    }

    @Test
    void aCommitWhoseSessionWasEndedSucceedsOnlyOnceTheRowIsThere() throws Exception {
        Branch branch = insert("order").prepared();
        database.sql("select pg_terminate_backend(pid, 60000) from pg_stat_activity where usename = 'shop'");

        // the wait for the new connection is short, so an overloaded machine needs the server's retry
        await().atMost(Duration.ofMinutes(2)).until(() -> codeOf(branch::commit) == XA_OK);

        assertThat(rows()).containsExactly("order");
        assertThat(recovery().recover(XAResource.TMSTARTRSCAN)).doesNotContain(branch.id());
    }

    @Test
    void aPrepareThatArrivesAfterItsRollbackPreparesNothing() throws Exception {
        Branch branch = insert("order");
        Interrupted prepare = network.interrupt("PREPARE TRANSACTION", false, branch::prepare);

        prepare.hold().cut();
        assertThat(prepare.code().get()).isEqualTo(XAER_RMFAIL);
        awaitCompleter();
        prepare.hold().deliverLate();

        assertThat(database.prepared()).isEmpty();
        assertThat(codeOf(branch::rollback)).isEqualTo(XA_OK);
    }

    @Test
    void aSessionThatOutlivesItsConnectionDoesNotBlockTheRedeliveredMessage() throws Exception {
        Branch branch = insert("order");
        Interrupted rollback = network.interrupt("ROLLBACK", false, branch::rollback);

        rollback.hold().cut();

        assertThat(rollback.code().get()).isIn(XA_OK, XAER_RMFAIL);
        insert("order").prepared().commit();
        assertThat(rows()).containsExactly("order");
        awaitCompleter();
    }

    @Test
    void recoveryMayFinishABranchFirstAndSeesItUntilItHasHeardTheOutcome() throws Exception {
        XAResource recovery = recovery();
        Branch first = insert("by recovery").prepared();
        Branch second = insert("by Backstop").prepared();
        Branch third = insert("forgotten").prepared();
        network.set(Mode.REFUSING);
        for (Branch branch : List.of(first, second, third)) {
            assertThat(network.cutBefore("COMMIT PREPARED", branch::commit)).isEqualTo(XAER_RMFAIL);
        }

        recovery.commit(first.id(), false);
        assertThat(codeOf(() -> recovery.rollback(third.id()))).isEqualTo(XAER_RMFAIL);
        network.set(Mode.OPEN);
        awaitCompleter();

        assertThat(rows()).containsExactlyInAnyOrder("by recovery", "by Backstop", "forgotten");
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).contains(second.id(), third.id())
                .doesNotContain(first.id());
        recovery.commit(second.id(), false);
        recovery.rollback(third.id());
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).doesNotContain(second.id(), third.id());
    }

    @Test
    void aBranchWhosePrepareFailedCannotBeCommitted() throws Exception {
        XAResource recovery = recovery();
        Branch branch = insert("order");
        Interrupted prepare = network.interrupt("PREPARE TRANSACTION", true, branch::prepare);
        network.set(Mode.REFUSING);
        prepare.hold().cut();

        assertThat(prepare.code().get()).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(branch::rollback)).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(() -> recovery.commit(branch.id(), false))).isEqualTo(XAER_PROTO);
        network.set(Mode.OPEN);
        awaitCompleter();
        assertThat(database.prepared()).isEmpty();
        assertThat(rows()).isEmpty();
    }

    @Test
    void theFirstConnectionAfterARestartResumesTheCommitsOfItsOwnDatabase() throws Exception {
        Branch saved = insert("saved").prepared();
        Path restarted = state.resolve("restarted");
        DecisionFiles files = new DecisionFiles(restarted.resolve("postgresql"));
        Decision foreign = new Decision(newId(), Outcome.COMMIT,
                new Account("jdbc:postgresql://127.0.0.1/other", "", "shop"));
        files.save(foreign);
        files.save(new Decision(BranchId.of(saved.id()), Outcome.COMMIT,
                new Account(source.getUrl().split("\\?", 2)[0], "", "shop")));

        source.setStateDirectory(restarted.toString());
        source.getXAConnection().close();
        awaitCompleter();

        assertThat(rows()).containsExactly("saved");
        assertThat(files.load()).containsExactly(foreign);
    }

    @Test
    void aSavedCommitOverrulesRecoveryEvenIfItsFileIsDamaged() throws Exception {
        Branch branch = insert("order").prepared();
        Path directory = state.resolve("postgresql");
        new DecisionFiles(directory)
                .save(new Decision(BranchId.of(branch.id()), Outcome.COMMIT, new Account("", "", "")));
        Files.writeString(directory.toFile().listFiles()[0].toPath(), "");
        XAResource recovery = recovery();

        assertThat(codeOf(() -> recovery.rollback(branch.id()))).isIn(XA_OK, XAER_RMFAIL);
        awaitCompleter();

        assertThat(rows()).containsExactly("order");
        assertThat(directory).isEmptyDirectory();
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2815I"));
    }

    @Test
    void whileTheDirectoryCannotBeReadOnlyRecoveryMayNotRollBack() throws Exception {
        // Permissions would not stop root, and below a file nothing exists.
        Path loop = Files.createSymbolicLink(state.resolve("postgresql"), Path.of("postgresql"));
        insert("own").prepared().rollback();
        Branch forgotten = insert("order").prepared();
        XAResource recovery = recovery();

        assertThat(codeOf(() -> recovery.rollback(forgotten.id()))).isEqualTo(XAER_RMFAIL);
        assertThat(database.prepared()).hasSize(1);
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2817E"));

        Files.delete(loop);
        recovery.rollback(forgotten.id());

        assertThat(database.prepared()).isEmpty();
    }

    @Test
    void neitherASilentDatabaseNorAnUnwritableDirectoryHoldsTheCallerOrLosesTheCommit() throws Exception {
        Files.createFile(state.resolve("postgresql"));
        Branch branch = insert("order").prepared();
        network.set(Mode.SILENT);

        assertThat(network.cutBefore("COMMIT PREPARED", branch::commit)).isEqualTo(XAER_RMFAIL);
        network.set(Mode.OPEN);
        network.cut();
        awaitCompleter();

        assertThat(rows()).containsExactly("order");
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2813E"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedOnePhaseCommitIsNotReportedAsRolledBack(boolean acted) throws Exception {
        Branch branch = insert("order");
        Interrupted commit = network.interrupt("COMMIT", acted, () -> branch.resource().commit(branch.id(), true));

        network.cut();

        assertThat(commit.code().get()).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(branch::rollback)).isEqualTo(XAER_RMFAIL);
        awaitCompleter();
        assertThat(rows()).hasSize(acted ? 1 : 0);
        assertThat(database.prepared()).isEmpty();
    }

    @Test
    void withoutAFaultItIsTheDriverAndLogsOnlyARefusedPrepare() throws Exception {
        insert("order").prepared().commit();
        insert("prepared").prepared().rollback();
        insert("running").rollback();
        Branch single = insert("one phase");
        single.resource().commit(single.id(), true);
        Branch duplicate = insert("order");

        assertThat(codeOf(duplicate::commit)).isEqualTo(XAER_PROTO);
        assertThat(codeOf(duplicate::prepare)).isEqualTo(XA_RBINTEGRITY);
        duplicate.rollback();
        assertThat(codeOf(() -> single.resource().commit(newId(), false))).isEqualTo(XAER_NOTA);
        assertThat(codeOf(() -> single.resource().rollback(newId()))).isEqualTo(XAER_NOTA);
        assertThat(rows()).containsExactlyInAnyOrder("order", "one phase");
        assertThat(state).isEmptyDirectory();
        assertThat(log.lines()).singleElement().asString().startsWith("BSTP2818W").contains("booking_pkey")
                .doesNotContain("(order)");
    }

    @Test
    void aDatabaseAsInstalledSaysWhyItPreparesNothing() throws Exception {
        database.stop("fast");
        database.start("--max_prepared_transactions=0");
        try {
            assertThat(codeOf(insert("order")::prepare)).isNotEqualTo(XA_OK);

            assertThat(log.lines()).singleElement().asString().startsWith("BSTP2818W")
                    .contains("prepared transactions are disabled", "max_prepared_transactions");
        } finally {
            database.stop("fast");
            database.start();
        }
    }

    @Test
    void aBranchThatCouldNotStartNeedsNoDecision() throws Exception {
        Branch branch = new Branch(newId(), recovery());
        network.cut();

        assertThat(codeOf(() -> branch.resource().start(branch.id(), XAResource.TMNOFLAGS))).isNotEqualTo(XA_OK);
        branch.rollback();

        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aUserWhoMayNotSeeSessionsCanConnect() throws Exception {
        database.sql("revoke select on pg_stat_activity from public");
        try {
            insert("order").prepared().commit();
        } finally {
            database.sql("grant select on pg_stat_activity to public");
        }

        assertThat(rows()).containsExactly("order");
    }

    private Branch insert(String row) throws SQLException, XAException {
        return Branch.insert(source.getXAConnection(), newId(), row);
    }

    private static BranchId newId() {
        byte[] unique = UUID.randomUUID().toString().getBytes(UTF_8);
        return new BranchId(1, Base64.getEncoder().encodeToString(unique), "AQ==");
    }

    private XAResource recovery() throws SQLException {
        return source.getXAConnection().getXAResource();
    }

    private static List<String> rows() throws SQLException {
        return database.sql("select id from booking");
    }

    /** Its thread ends with the last decision. */
    private static void awaitCompleter() {
        await().atMost(Duration.ofMinutes(2)).until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("Backstop")));
    }
}
