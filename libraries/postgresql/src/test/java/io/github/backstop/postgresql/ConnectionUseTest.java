// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.Transactions;
import io.github.backstop.testing.network.Relay;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.QueryTimeoutException;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.copy.CopyManager;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.Oid;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.jdbc.PgResultSet;
import org.postgresql.xa.PGXADataSource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What applications and their libraries do with a connection in a branch. */
@Tag("adapter")
class ConnectionUseTest extends BeanFixture {

    @Entity(name = "invoice")
    static class Invoice {
        @Id
        int n = 1;
    }

    @Test
    void hibernateCommitsUnlessItHasSurvivedATimeoutAfterAWrite() throws Exception {
        try (SessionFactory factory = new Configuration().addAnnotatedClass(Invoice.class)
                .setProperty("hibernate.connection.url", source.getUrl())
                .setProperty("hibernate.connection.username", DatabaseServer.USER)
                .setProperty("hibernate.allow_update_outside_transaction", "true").buildSessionFactory();
                Session session = factory.withOptions().connection(transactions.connection()).openSession()) {
            assertRefused(transactions.run(connection -> {
                session.persist(new Invoice());
                session.flush();
                assertThatThrownBy(session.createNativeQuery("select pg_sleep(60)", Object.class).setTimeout(1)::list)
                        .isInstanceOf(QueryTimeoutException.class);
            }), "57014");
            session.clear();
            assertThat(transactions.run(connection -> {
                assertThat(session.find(Invoice.class, 1)).isNull();
                catchFailure(connection, DUPLICATE);
            })).isEmpty();
            assertThat(transactions.run(connection -> {
                session.persist(new Invoice());
                session.flush();
            })).isEmpty();
        }
        assertThat(invoices()).containsExactly("1");
    }

    @Test
    void jdbcTemplateWritesAndDropsDuplicates() throws Exception {
        JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(transactions.connection(), true));

        assertThat(transactions.run(connection -> jdbc.batchUpdate("insert into invoice values (?)",
                List.of(new Object[] {2}, new Object[] {3})))).isEmpty();
        assertThat(transactions.run(connection -> {
            assertThat(jdbc.queryForList("select n from invoice", Integer.class)).containsExactly(2, 3);
            assertThatThrownBy(() -> jdbc.update(DUPLICATE)).isInstanceOf(DuplicateKeyException.class);
        })).isEmpty();
        assertRefused(transactions.run(connection -> {
            jdbc.update(ROW);
            assertThatThrownBy(() -> jdbc.update(DUPLICATE)).isInstanceOf(DuplicateKeyException.class);
        }), "23505");

        assertThat(invoices()).containsExactly("2", "3");
    }

    @Test
    void unwrapCopyAndArraysAreTheDrivers() throws Exception {
        assertThat(transactions.run(connection -> {
            PGConnection vendor = (PGConnection) connection;
            try (PreparedStatement query = connection.prepareStatement("select ? || ?")) {
                query.setArray(1, connection.createArrayOf("int4", new Integer[] {1}));
                query.setArray(2, vendor.createArrayOf("int4", new int[] {2}));
                ResultSet rows = query.executeQuery();
                assertThat(rows.next()).isTrue();
                assertThat((Integer[]) rows.getArray(1).getArray()).containsExactly(1, 2);
                assertThat(new HashSet<>(List.of(rows, query.getResultSet()))).hasSize(1);
                assertThat(query).isInstanceOf(PGStatement.class);
                assertThat(query.getConnection().isWrapperFor(PgConnection.class)).isTrue();
            }
            assertThat(connection.unwrap(PGConnection.class)).isInstanceOf(PgConnection.class)
                    .isSameAs(connection.getMetaData().getConnection());
            vendor.getCopyAPI().copyIn("copy invoice from stdin", new StringReader("1\n2\n"));
        })).isEmpty();

        assertThat(invoices()).containsExactly("1", "2");
    }

    @Test
    void theConnectionBehindAResultIsABaseConnectionWhoseWritesCount() throws Exception {
        Transactions.Work copy = connection ->
                new CopyManager(behindAResult(connection)).copyIn("copy invoice from stdin", new StringReader("1\n"));

        assertRefused(transactions.run(connection -> {
            copy.run(connection);
            catchFailure(connection, DUPLICATE);
        }), "23505");
        assertRefused(transactions.run(connection -> duplicateAfter(ROW).run(behindAResult(connection))), "23505");
        assertRefused(transactions.run(connection -> {
            // the row is written, and then the driver throws because there is no result
            assertThatThrownBy(() -> behindAResult(connection).execSQLQuery(ROW)).isInstanceOf(SQLException.class);
            catchFailure(connection, DUPLICATE);
        }), "23505");
        assertThat(transactions.run(connection -> catchFailure(behindAResult(connection), DUPLICATE))).isEmpty();
        assertThat(transactions.run(copy)).isEmpty();

        assertThat(invoices()).containsExactly("1");
    }

    private static BaseConnection behindAResult(Connection connection) throws SQLException {
        try (Statement query = connection.createStatement(); ResultSet rows = query.executeQuery("select 1")) {
            assertThat(rows.getStatement()).isEqualTo(query);
            return (BaseConnection) rows.getStatement().getConnection();
        }
    }

    @Test
    void theDriversResultNeedsUnwrapAfterWhichADuplicateNeedsOnConflict() throws Exception {
        Transactions.Work unwrap = connection -> {
            try (Statement query = connection.createStatement(); ResultSet rows = query.executeQuery("select 1")) {
                assertThat(rows.unwrap(PgResultSet.class).getColumnOID(1)).isEqualTo(Oid.INT4);
            }
        };

        assertRefused(transactions.run(connection -> {
            unwrap.run(connection);
            catchFailure(connection, DUPLICATE);
        }), "23505");
        assertThat(transactions.run(connection -> {
            unwrap.run(connection);
            execute(connection, DUPLICATE + " on conflict do nothing");
        })).isEmpty();
    }

    @Test
    void aReadOnlyConnectionLeavesNoPreparedTransaction() throws Exception {
        transactions.connection().setReadOnly(true);

        assertThat(transactions.run(connection -> execute(connection, "select 1"))).isEmpty();

        assertThat(database.prepared()).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void autoCommitIsOffInABranchAndAsBeforeAfterIt() throws Exception {
        assertThat(transactions.run(connection -> {
            boolean before = connection.getAutoCommit();
            connection.setAutoCommit(false);
            execute(connection, ROW);
            connection.setAutoCommit(before);
            assertThatThrownBy(() -> connection.setAutoCommit(true)).isInstanceOf(SQLException.class);
            assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
            assertThat(invoices()).isEmpty();
        })).isEmpty();
        assertThat(transactions.connection().getAutoCommit()).isTrue();
        assertRefused(transactions.run(duplicateAfter("delete from invoice")), "23505");

        transactions.connection().setAutoCommit(false);
        execute(transactions.connection(), "delete from invoice");
        transactions.connection().rollback();

        assertThat(invoices()).containsExactly("1");
    }

    @Test
    void aLargeObjectNeedsSql() throws Exception {
        byte[] bytes = {1, 2};
        assertThat(transactions.run(connection -> {
            try (PreparedStatement statement = connection.prepareStatement("select lo_from_bytea(7, ?)")) {
                assertThatThrownBy(() -> statement.setBlob(1, new ByteArrayInputStream(bytes)))
                        .hasFieldOrPropertyWithValue("SQLState", "25P01");
                statement.setBytes(1, bytes);
                statement.execute();
            }
            assertThat(valueOf(connection, "select lo_get(7)")).isEqualTo("\\x0102");
        })).isEmpty();

        assertThat(database.sql("select lo_get(7)")).containsExactly("\\x0102");
    }

    @Test
    void theIsolationLevelNeedsSqlWhichEachMessageOfABatchMayRepeat() throws Exception {
        assertThat(transactions.run(connection -> {
            assertThatThrownBy(() -> connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE))
                    .hasFieldOrPropertyWithValue("SQLState", "25001");
            for (int message = 0; message < 2; message++) {
                execute(connection, "set transaction isolation level serializable");
                assertThat(valueOf(connection, "select current_setting('transaction_isolation')"))
                        .isEqualTo("serializable");
                execute(connection, "insert into invoice values (" + message + ")");
            }
        })).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHealthyTransactionHasTheDriversRoundTrips(boolean onePhase) throws Exception {
        assertThat(roundTrips(source, onePhase)).isPositive().isEqualTo(roundTrips(new PGXADataSource(), onePhase));
    }

    private static long roundTrips(PGXADataSource measured, boolean onePhase) throws Exception {
        try (Relay relay = new Relay(database.port())) {
            measured.setUrl(database.product().url(relay.port(), database.product().databaseName));
            try (Transactions counted = new Transactions(measured)) {
                long before = relay.roundTrips();
                assertThat(counted.run(onePhase, connection -> {
                    execute(connection, "select from invoice");
                    execute(connection, ROW);
                    execute(connection, "delete from invoice");
                })).isEmpty();
                return relay.roundTrips() - before;
            }
        }
    }

    private static String valueOf(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }
}
