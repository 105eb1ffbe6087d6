// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A bean that knows neither its port nor its data source. It stores each message with its build and its driver. */
@MessageDriven
public class LedgerEntryBean implements MessageListener {

    @Resource(name = "jdbc/ledger")
    private DataSource ledger;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = ledger.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into ledger values (?, ?, ?)");
                InputStream build = LedgerEntryBean.class.getResourceAsStream("build.txt")) {
            insert.setString(1, message.getBody(String.class));
            insert.setString(2, new String(build.readAllBytes(), StandardCharsets.UTF_8));
            insert.setString(3, hasFixedDriver(connection) ? "fixed" : "first");
            insert.executeUpdate();
        } catch (JMSException | SQLException | IOException e) {
            throw new EJBException(e);
        }
    }

    /** A point is of one of the driver's own classes, which no server wraps. */
    private static boolean hasFixedDriver(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("select point(0, 0)");
                ResultSet result = select.executeQuery()) {
            return result.next() && result.getObject(1).getClass().getResource("fixes.txt") != null;
        }
    }
}
