// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.testing.database.Transactions;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** The vote of a branch whose bean has caught a failure, and what is said about it. */
@Tag("external")
class CaughtFailureTest extends BeanFixture {

    @BeforeAll
    static void createFunctions() throws SQLException {
        database.sql("""
                create extension pgcrypto;
                create function book() returns void language sql as 'insert into invoice values (1)';
                create function "Büche's (neu)"() returns void language sql as 'select book()';
                create function rate() returns int stable language sql as 'select 1';
                create function seen() returns trigger language plpgsql as 'begin return new; end';
                create view books as select book()::text;
                create function disguised() returns text stable language sql as 'select book()::text';
                create function conflict() returns int language plpgsql as 'begin raise deadlock_detected; end';
                create table customer (id int, deleted boolean);
                insert into customer values (1, false);
                create function mark() returns trigger language plpgsql
                    as 'begin update customer set deleted = true; return null; end';
                create trigger mark before delete on customer for each row execute function mark();
                create table numbered (n serial, id text unique);
                insert into numbered (id) values ('secret')""");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefusalGivesThePortTheStateAndTheCureButNoRow(boolean onePhase) throws Exception {
        long began = System.nanoTime();

        assertRefused(transactions.run(onePhase, duplicateAfter(ROW)), "23505");

        assertThat(DataSources.failureSince(began).orElseThrow().failure()).rootCause()
                .hasMessageContainingAll("23505", "ON CONFLICT DO NOTHING").hasMessageNotContaining("secret");
        assertThat(log.lines()).allMatch(line -> line.startsWith("BSTP2818W") && !line.contains("secret"));
    }

    @Test
    void anIdThatComesFirstIsDroppedInSilence() throws Exception {
        assertThat(transactions.run(connection -> execute(connection, ROW))).isEmpty();

        assertThat(transactions.run(duplicateAfter())).isEmpty();

        assertThat(log.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select rate(), random(), gen_random_uuid() from seen", "select * from booking",
        "select 'book()', 'x''); drop table seen; --'", "select from seen for update", "savepoint s",
        "set local statement_timeout = 60000", "select pg_advisory_xact_lock(1)", "select nextval('numbered_n_seq')",
        "set transaction isolation level serializable; select from seen", "select 1; select 2", "do 'begin end'"})
    void aReadMayComeBeforeTheId(String sql) throws Exception {
        assertThat(transactions.run(duplicateAfter(sql))).isEmpty();
        assertThat(transactions.run(true, duplicateAfter(sql))).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/* a hint */ -- a comment\n INSERT into seen values ('secret');",
        "insert into seen values ('a; b'), ('secret')", "insert into numbered (id) values ('secret') returning n"})
    void theIdMayComeInAnyInsert(String sql) throws Exception {
        assertThat(transactions.run(connection -> catchFailure(connection, sql))).isEmpty();
        assertThat(transactions.run(connection -> {
            execute(connection, "select 1");
            catchFailure(connection, sql);
        })).isEmpty();
    }

    @Test
    void anotherFailureAfterAReadIsRefused() throws Exception {
        assertRefused(transactions.run(connection -> {
            execute(connection, "select 1");
            catchFailure(connection, "select 1 / 0");
        }), "22012");
    }

    @ParameterizedTest
    @ValueSource(strings = {"select public.BOOK ()", "select \"Büche's (neu)\"()", "select lo_from_bytea(0, 'a')",
        "select query_to_xml('select book()', true, true, '')", "truncate invoice", "delete from customer",
        "select * from books", "select disguised()",
        "select 1 into other where false", "do 'begin perform book(); end'", "explain analyze " + ROW})
    void aWriteThatCountsNoRowIsRefused(String sql) throws Exception {
        assertRefused(transactions.run(duplicateAfter(sql)), "23505");
    }

    @Test
    void workThatKeepsNoLockCommits() throws Exception {
        assertThat(transactions.run(duplicateAfter("select lo_create(4711)"))).isEmpty();

        assertThat(database.sql("select oid from pg_largeobject_metadata")).containsExactly("4711");
    }

    @ParameterizedTest
    @ValueSource(strings = {ROW, "select * from books"})
    void aWriteAfterTheDuplicateIsRefused(String sql) throws Exception {
        assertRefused(transactions.run(connection -> {
            duplicateAfter("select 1").run(connection);
            execute(connection, sql);
        }), "23505");

        assertThat(invoices()).isEmpty();
    }

    @Test
    void theBeansOwnSavepointUndoesTheDuplicate() throws Exception {
        assertThat(transactions.run(connection -> {
            duplicateAfter("select 1", "savepoint own").run(connection);
            execute(connection, "rollback to own");
            execute(connection, ROW);
        })).isEmpty();

        assertThat(invoices()).containsExactly("1");
    }

    /** In a batch that read is the next message's, whose bean then never comes to its write. */
    @Test
    void aReadAfterTheFailureIsRefused() throws Exception {
        assertRefused(transactions.run(connection -> {
            catchFailure(connection, DUPLICATE);
            catchFailure(connection, "select 1");
        }), "23505");
    }

    @Test
    void aWriteInTheSameTextAsTheFailureIsRefused() throws Exception {
        assertRefused(transactions.run(connection -> catchFailure(connection, ROW + ";" + DUPLICATE)), "23505");
        assertRefused(transactions.run(connection -> {
            execute(connection, "select 1");
            catchFailure(connection, ROW + ";" + DUPLICATE);
        }), "23505");
    }

    @Test
    void aWriteCountsAlthoughTheDriverComplainedOfItsResult() throws Exception {
        assertRefused(transactions.run(connection -> {
            assertThatThrownBy(() -> connection.createStatement().executeQuery(ROW)).isInstanceOf(SQLException.class);
            catchFailure(connection, DUPLICATE);
        }), "23505");
    }

    @Test
    void aConflictWithAnotherTransactionIsRefusedSoThatItIsTriedAgain() throws Exception {
        assertRefused(transactions.run(connection -> {
            execute(connection, "set transaction isolation level repeatable read");
            execute(connection, "select from seen");
            database.sql("update seen set id = id");
            catchFailure(connection, "delete from seen");
        }), "40001");
    }

    @Test
    void aConflictInTheInsertIsRefusedToo() throws Exception {
        assertRefused(transactions.run(connection -> {
            execute(connection, "select 1");
            catchFailure(connection, "insert into invoice values (conflict())");
        }), "40P01");
    }

    /** Liberty starts the branch only with the first statement. */
    @Test
    void theDriversOwnObjectCountsFromBeforeTheBranchAndLaterIfItWrites() throws Exception {
        CopyManager copy = transactions.connection().unwrap(PGConnection.class).getCopyAPI();

        assertRefused(transactions.run(connection -> {
            copy.copyIn("copy invoice from stdin", new StringReader("1\n"));
            catchFailure(connection, DUPLICATE);
        }), "23505");
        assertRefused(transactions.run(connection ->
                assertThatThrownBy(() -> copy.copyIn("copy invoice from stdin", new StringReader("x\n")))
                        .isInstanceOf(SQLException.class)), "22P02");

        assertRefused(transactions.run(connection -> {
            copy.copyIn("copy invoice from stdin", new StringReader("1\n"));
            catchFailure(connection, DUPLICATE);
        }), "23505");
        assertThat(transactions.run(duplicateAfter())).isEmpty();
    }

    @Test
    void theConnectionsNextUserDoesNotPayForThatObject() throws Exception {
        List<Transactions.Work> handOvers = List.of(Connection::endRequest, connection -> connection.isValid(0),
                connection -> execute(connection, "select 1"));
        for (Transactions.Work handOver : handOvers) {
            transactions.connection().getMetaData().getConnection();
            handOver.run(transactions.connection());

            assertThat(transactions.run(duplicateAfter())).isEmpty();
        }
    }

    @Test
    void aStatementFromThePoolsCacheIsWatched() throws Exception {
        PreparedStatement cached = transactions.connection().prepareStatement(ROW);
        assertThat(transactions.run(duplicateAfter())).isEmpty();

        assertRefused(transactions.run(connection -> {
            cached.execute();
            catchFailure(connection, DUPLICATE);
        }), "23505");
    }

    @Test
    void workBetweenBranchesDoesNotCountAndTheVoteLeavesNoTransactionOpen() throws Exception {
        execute(transactions.connection(), ROW);
        transactions.connection().setAutoCommit(false);

        assertThat(transactions.run(duplicateAfter("select 1"))).isEmpty();

        assertThat(transactions.connection().unwrap(BaseConnection.class).getTransactionState())
                .isEqualTo(TransactionState.IDLE);
    }

    @Test
    void aUserWhoCannotLookUpLocksIsRefused() throws Exception {
        execute(transactions.connection(), "set role shop");
        database.sql("grant all on seen to shop; revoke select on pg_locks from public");
        try {
            assertRefused(transactions.run(duplicateAfter("select 1")), "23505");
        } finally {
            database.sql("grant select on pg_locks to public");
        }
        assertThat(transactions.run(duplicateAfter("select 1"))).isEmpty();
    }

    @Test
    void withAutosaveTheOtherRowsCommit() throws Exception {
        source.setUrl(source.getUrl() + "?autosave=always&cleanupSavepoints=true");
        try (Transactions saving = new Transactions(source)) {
            assertThat(saving.run(duplicateAfter(ROW))).isEmpty();
        }

        assertThat(invoices()).containsExactly("1");
    }
}
