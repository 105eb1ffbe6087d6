// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated.jboss;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Sends an audit message for each delivery. Then it fails on the text "bad", or asks for a quote. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "connectionFactoryLookup", propertyValue = "java:/jms/Host"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "DESK")})
public class AuditedOrders implements MessageListener {

    @Resource(lookup = "java:/jms/Host")
    private ConnectionFactory factory;
    @EJB
    private Quotes quotes;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            send("AUDIT", text);
            if (text.equals("bad")) {
                throw new EJBException("refused");
            }
            send("QUOTES", String.valueOf(quotes.quote(text)));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private void send(String queue, String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue(queue), text);
        }
    }
}
