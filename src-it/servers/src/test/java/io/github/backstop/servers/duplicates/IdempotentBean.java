// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.duplicates;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Writes a row for each text that it has not seen, in the style that the text's first word names. */
public class IdempotentBean implements MessageListener {

    /** What the bean does before it inserts the id. Only the last has written by then. */
    public enum Style { ID_FIRST, CARELESS, JPA, READ_ONLY, ISOLATED, ID_LAST }

    private static final String INSERT_ROW = "insert into receipt values (gen_random_uuid(), ?)";

    @Override
    public void onMessage(Message message) {
        try {
            String body = message.getBody(String.class);
            store(Style.valueOf(body.substring(0, body.indexOf('.'))), body);
        } catch (JMSException | NamingException | SQLException e) {
            throw new EJBException(e);
        }
    }

    private void store(Style style, String body) throws NamingException, SQLException {
        try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/shop").getConnection()) {
            begin(style, connection, body);
            execute(connection, "insert into seen values (?)", body);
            if (style != Style.ID_LAST) {
                insertRow(connection, body);
            }
        } catch (SQLException e) {
            if (style != Style.CARELESS && !"23505".equals(e.getSQLState())) {
                throw e;
            }
            // a pool must not validate the aborted connection now, because that would count as a lost statement
            InitialContext.<DataSource>doLookup("jdbc/shop").getConnection().close();
        }
    }

    void insertRow(Connection connection, String body) throws SQLException {
        execute(connection, INSERT_ROW, body);
    }

    void begin(Style style, Connection connection, String body) throws SQLException {
        switch (style) {
            case ID_FIRST -> { }
            case CARELESS -> {
                execute(connection, "select id from receipt where body = ?", body);
                boolean onWildFly = System.getProperty("jboss.home.dir") != null;
                if (!onWildFly) {
                    connection.setAutoCommit(false);
                }
            }
            case JPA -> throw new IllegalArgumentException("this style needs a JpaIdempotentBean");
            case READ_ONLY -> askForReadOnly(connection);
            case ISOLATED -> execute(connection, "set transaction isolation level repeatable read");
            case ID_LAST -> execute(connection, INSERT_ROW, body);
        }
    }

    private static void askForReadOnly(Connection connection) {
        try {
            connection.setReadOnly(true);
        } catch (SQLException | UndeclaredThrowableException branchHasStarted) {
            // Only Liberty waits for the first statement. Payara wraps the refusal.
        }
    }

    private static void execute(Connection connection, String sql, String... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            statement.execute();
        }
    }
}
