// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static io.github.backstop.testing.database.Branch.codeOf;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAResource.XA_OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.database.Branch;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.Network;
import io.github.backstop.testing.database.Network.Interrupted;
import io.github.backstop.testing.database.Network.Mode;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test is the transaction manager, and the database and its driver are real. */
@Tag("adapter")
@ParameterizedClass
@EnumSource(DatabaseProduct.class)
class InterruptedTransactionTest extends WrapperFixture {
    private static DatabaseServer database;

    @Parameter
    DatabaseProduct product;
    private Network network;
    private CompletingXADataSource source;

    @BeforeParameterizedClassInvocation
    static void createDatabase(DatabaseProduct product) throws Exception {
        database = product.create();
        database.sql("create table booking (id varchar(99) primary key)");
    }

    @AfterParameterizedClassInvocation
    static void deleteDatabase() throws Exception {
        database.close();
    }

    @BeforeEach
    void connect() throws Exception {
        database.start();
        database.sql("delete from booking");
        network = new Network(database.port());
        source = wrapper(product, network.port(), product.databaseName);
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        try (Network closing = network) {
            closing.set(Mode.OPEN);
            awaitCompleter();
            assertThat(database.prepared()).isEmpty();
            assertThat(log.lines()).noneMatch(line -> line.contains(DatabaseServer.PASSWORD));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"fast", "immediate", "cut"})
    void eachStepIsFinishedWhetherOrNotTheDatabaseHadActedOnIt(String fault) throws Exception {
        Branch late = insert(source, "commit after the fault").prepared();
        List<Interrupted> calls = new ArrayList<>();
        for (boolean acted : List.of(false, true)) {
            calls.add(network.interrupt(product.prepare, acted, insert(source, "prepare " + acted)::prepare));
            calls.add(network.interrupt(product.commit, acted, insert(source, "commit " + acted).prepared()::commit));
            calls.add(network.interrupt(product.rollback, acted, insert(source, "undo " + acted).prepared()::rollback));
        }
        Branch undecided = insert(source, "undecided").prepared();

        network.set(Mode.REFUSING);
        if (fault.equals("cut")) {
            network.cut();
        } else {
            database.stop(fault);
        }

        for (Interrupted call : calls) {
            assertThat(call.code().get()).as(call.statement()).isEqualTo(XAER_RMFAIL);
        }
        assertThat(codeOf(late::commit)).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(() -> late.resource().recover(XAResource.TMSTARTRSCAN))).isEqualTo(XAER_RMFAIL);
        assertThat(files()).hasSize(7).allSatisfy(file -> assertThat(file).content().doesNotContain("secret"));
        assertThat(shown("PendingBranches")).hasSize(7);
        database.start();
        network.set(Mode.OPEN);
        awaitCompleter();
        assertThat(database.prepared()).as("it guesses nothing").hasSize(1);
        source.getXAConnection().getXAResource().commit(undecided.id(), false);
        assertThat(rows())
                .containsExactlyInAnyOrder("commit false", "commit true", "commit after the fault", "undecided");
    }

    @Test
    void aPrepareThatArrivesAfterItsRollbackIsRolledBack() throws Exception {
        source.setWatchSeconds(3600);
        Interrupted prepare = network.interrupt(product.prepare, false, insert(source, "order")::prepare);
        prepare.hold().cut();
        assertThat(prepare.code().get()).isEqualTo(XAER_RMFAIL);
        awaitLog("BSTP5000I");
        await().until(() -> shown("PendingBranches").isEmpty());
        assertThat(files()).hasSize(1);

        prepare.hold().deliverLate();

        await().until(() -> database.prepared().isEmpty());
        source.setWatchSeconds(1);
        insert(source, "order").prepared().commit();
        assertThat(rows()).containsExactly("order");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aOnePhaseCommitIsNeitherRepeatedNorReportedAsRolledBack(boolean acted) throws Exception {
        Branch branch = insert(source, "order");
        Interrupted commit = network.interrupt("", acted, () -> branch.resource().commit(branch.id(), true));

        network.cut();

        assertThat(commit.code().get()).isEqualTo(XAER_RMFAIL);
        assertThat(codeOf(branch::rollback)).isEqualTo(XAER_RMFAIL);
        awaitCompleter();
        assertThat(rows()).hasSize(acted ? 1 : 0);
    }

    @Test
    void theRecoveryOfAnotherDatabaseOnTheSameServerLosesNoCommit() throws Exception {
        database.createDatabase("stock");
        CompletingXADataSource other = wrapper(product, database.port(), "stock");
        Branch branch = insert(source, "order").prepared();
        assertThatThrownBy(other::getXAConnection).hasMessageContaining(name + " is in use for another address");
        other.setUniqueName("other-" + name);
        failCommit(branch);

        // MariaDB lists the branch for both, and the others do not
        XAResource recovery = other.getXAConnection().getXAResource();
        assertThat(recovery.isSameRM(branch.resource())).isFalse();
        assertThat(codeOf(() -> recovery.rollback(branch.id()))).isIn(XA_OK, XAER_RMFAIL);

        network.set(Mode.OPEN);
        await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP2811I " + name)));
        assertThat(rows()).containsExactly("order");
    }

    @Test
    void aCommitIsFinishedAfterThePasswordHasChanged() throws Exception {
        database.setClerksPassword("old-secret");
        source.setUser("clerk");
        source.setPassword("old-secret");
        failCommit(insert(source, "order").prepared());
        database.setClerksPassword("new-secret");
        network.set(Mode.OPEN);
        await().untilAsserted(() -> assertThat(shown("PendingBranches")).singleElement().asString()
                .containsPattern("(?i)password").doesNotContain("secret"));

        CompletingXADataSource changed = wrapper(product, network.port(), product.databaseName);
        changed.getXAConnection("clerk", "new-secret").close();
        if (product == DatabaseProduct.DERBY) {
            // until it restarts, it demands the password that began the branch, with a code that means "rolled back"
            await().untilAsserted(() -> assertThat(shown("PendingBranches")).singleElement().asString()
                    .contains("XA_RBINTEGRITY"));
            database.stop("fast");
            database.start();
        }

        awaitCompleter();
        assertThat(rows()).containsExactly("order");
    }

    @Test
    void noDatabaseGetsATimeoutThatWouldEndAPreparedBranch() throws Exception {
        XAResource resource = source.getXAConnection().getXAResource();

        assertThat(resource.setTransactionTimeout(1)).isFalse();
        assertThat(resource.getTransactionTimeout()).isZero();
    }

    @Test
    void withoutAFaultItWritesAndLogsNothing() throws Exception {
        insert(source, "order").prepared().commit();
        insert(source, "prepared").prepared().rollback();
        insert(source, "running").rollback();
        Branch single = insert(source, "one phase");
        single.resource().commit(single.id(), true);

        assertThat(codeOf(() -> single.resource().commit(newId(), false))).isEqualTo(XAER_NOTA);
        assertThat(codeOf(() -> single.resource().rollback(newId()))).isEqualTo(XAER_NOTA);
        assertThat(single.resource().isSameRM(single.resource())).isTrue();
        assertThat(rows()).containsExactlyInAnyOrder("order", "one phase");
        assertThat(state).isEmptyDirectory();
        assertThat(log.lines()).noneMatch(line -> line.contains(name));
    }

    private void failCommit(Branch branch) throws IOException {
        network.set(Mode.REFUSING);
        network.cut();
        assertThat(codeOf(branch::commit)).isEqualTo(XAER_RMFAIL);
    }

    private static List<String> rows() throws SQLException {
        return database.sql("select id from booking");
    }
}
