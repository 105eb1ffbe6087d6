// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** As {@link ConfirmingBean}, in a transaction that has no branch at IBM MQ. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "ORDERS"),
    @ActivationConfigProperty(propertyName = "maximumRedeliveries", propertyValue = "-1"),
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "activemq")})
public class ActiveMqConfirmingBean implements MessageListener {

    @Resource(lookup = "jms/activemq")
    private ConnectionFactory broker;

    @Resource(lookup = "jdbc/shop")
    private DataSource shop;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = shop.getConnection(); var jms = broker.createConnection();
                PreparedStatement insert = connection.prepareStatement("insert into booking (input) values (?)")) {
            String text = ((TextMessage) message).getText();
            insert.setString(1, text);
            insert.executeUpdate();
            Session session = jms.createSession(true, Session.SESSION_TRANSACTED);
            session.createProducer(session.createQueue("REPLIES")).send(session.createTextMessage(text));
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
