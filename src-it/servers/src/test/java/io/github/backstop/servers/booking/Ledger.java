// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Books a message's text in each data source, and sends it through each factory, that the text names. */
public final class Ledger {

    private Ledger() { }

    static void process(Message message) {
        try {
            String text = message.getBody(String.class);
            for (String word : text.split(" ")) {
                if (word.contains("jdbc/")) {
                    book(InitialContext.doLookup(word), text);
                } else if (word.contains("jms/")) {
                    try (JMSContext context = InitialContext.<ConnectionFactory>doLookup(word).createContext()) {
                        context.createProducer().send(context.createQueue("SENT"), text);
                    }
                }
            }
        } catch (JMSException | NamingException | SQLException e) {
            throw new EJBException(e);
        }
    }

    static void book(DataSource ledger, String text) throws SQLException {
        try (Connection connection = ledger.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into booking (input) values (?)")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
    }
}
