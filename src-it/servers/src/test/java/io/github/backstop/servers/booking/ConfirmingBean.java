// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Books a message's text, and confirms it on the queue REPLIES. One text is also counted in an XA database. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders"),
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop")})
public class ConfirmingBean implements MessageListener {

    @Resource(lookup = "jdbc/shop")
    private DataSource shop;

    @Resource(lookup = "jdbc/wrapped")
    private DataSource stock;

    @Resource(lookup = "jms/backstop")
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = shop.getConnection(); JMSContext jms = factory.createContext();
                PreparedStatement insert = connection.prepareStatement("insert into booking (input) values (?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
            if (message.getBody(String.class).equals("cut")) {
                try (Connection xa = stock.getConnection();
                        PreparedStatement update = xa.prepareStatement("update stock set sold = sold + 1")) {
                    update.executeUpdate();
                }
            }
            jms.createProducer().send(jms.createQueue("REPLIES"), message.getBody(String.class));
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
