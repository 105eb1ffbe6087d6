// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Writes a row and replies. A descriptor declares it and binds its resources. */
public class ClerkBean implements MessageListener {
    @Resource(name = "factory")
    private ConnectionFactory factory;

    @Resource(name = "shop")
    private DataSource shop;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = shop.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into invoice values (?)");
                JMSContext jms = factory.createContext()) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
            jms.createProducer().send(jms.createQueue("REPLIES"), message.getBody(String.class));
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
