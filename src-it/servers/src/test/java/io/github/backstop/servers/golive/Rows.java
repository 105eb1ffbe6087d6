// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.golive;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Stores a message's number with JDBC. */
public final class Rows {
    private Rows() { }

    static void insert(DataSource database, String table, Message message) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into " + table + " values (?)")) {
            insert.setInt(1, Integer.parseInt(message.getBody(String.class)));
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
