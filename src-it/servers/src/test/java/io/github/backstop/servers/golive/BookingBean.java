// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.golive;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Stores an order's number with JPA, and replies with it. */
@MessageDriven(activationConfig =
        @ActivationConfigProperty(propertyName = "poisonExceptions", propertyValue = "java.lang.NumberFormatException"))
public class BookingBean implements MessageListener {
    @PersistenceContext
    private EntityManager entities;

    @Resource(name = "jms/cf")
    private ConnectionFactory factory;

    @Resource(name = "jms/replies")
    private Queue replies;

    @Override
    public void onMessage(Message message) {
        try (Connection connection = factory.createConnection()) {
            Booked order = new Booked(Integer.parseInt(message.getBody(String.class)));
            entities.persist(order);
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(replies).send(session.createTextMessage(String.valueOf(order.body())));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
