// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated.jboss;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Stands for the system that answers {@link Quotes}. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "connectionFactoryLookup", propertyValue = "java:/jms/Host"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "ASK")})
public class Answers implements MessageListener {

    @Resource(lookup = "java:/jms/Host")
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message request) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setJMSCorrelationID(request.getJMSMessageID())
                    .send(context.createQueue("ANSWER"), "price of " + request.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
