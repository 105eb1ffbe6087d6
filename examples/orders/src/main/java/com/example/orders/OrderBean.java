// SPDX-License-Identifier: Apache-2.0
package com.example.orders;

import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenBean;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * Records an order, confirms it to a program that does not use JMS, and reserves the stock. All three steps share the
 * transaction that received the order, so an order that cannot be filled leaves neither a row nor a reply.
 */
public class OrderBean implements MessageDrivenBean, MessageListener {

    private static final long serialVersionUID = 1L;

    private transient QueueConnectionFactory factory;
    private transient Queue replies;
    private transient DataSource database;

    @SuppressWarnings("BanJNDI") // the names are constants in the bean's own environment
    public void ejbCreate() {
        try {
            InitialContext names = new InitialContext();
            factory = (QueueConnectionFactory) names.lookup("java:comp/env/jms/QCF");
            replies = (Queue) names.lookup("java:comp/env/jms/ReplyQueue");
            database = (DataSource) names.lookup("java:comp/env/jdbc/Database");
        } catch (NamingException unbound) {
            throw new EJBException(unbound);
        }
    }

    @Override
    public void onMessage(Message request) {
        try (Connection sql = database.getConnection()) {
            Order order = Order.parse(((TextMessage) request).getText());
            insert(sql, order);
            confirm(request, order);
            reserveStock(sql, order);
        } catch (JMSException | SQLException failed) {
            throw new EJBException(failed);
        }
    }

    private static void insert(Connection sql, Order order) throws SQLException {
        try (PreparedStatement insert =
                sql.prepareStatement("INSERT INTO ORDERS (ID, ITEM, QUANTITY) VALUES (?, ?, ?)")) {
            insert.setString(1, order.id());
            insert.setString(2, order.item());
            insert.setInt(3, order.quantity());
            insert.executeUpdate();
        }
    }

    private void confirm(Message request, Order order) throws JMSException {
        try (QueueConnection connection = factory.createQueueConnection()) {
            QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            TextMessage reply = session.createTextMessage("ACCEPTED " + order.id());
            reply.setJMSCorrelationID(request.getJMSMessageID());
            session.createSender(replies).send(reply);
        }
    }

    private static void reserveStock(Connection sql, Order order) throws SQLException {
        try (PreparedStatement update =
                sql.prepareStatement("UPDATE STOCK SET QUANTITY = QUANTITY - ? WHERE ITEM = ?")) {
            update.setInt(1, order.quantity());
            update.setString(2, order.item());
            if (update.executeUpdate() == 0) {
                throw new IllegalArgumentException("no such item: " + order.item());
            }
        }
    }

    @Override
    public void setMessageDrivenContext(MessageDrivenContext context) {
        // The bean rolls back by throwing, so it needs no context.
    }

    @Override
    public void ejbRemove() {
        // Connections are closed after each message.
    }
}
