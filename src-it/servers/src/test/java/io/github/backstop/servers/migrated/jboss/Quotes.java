// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated.jboss;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;

/** Waits for a reply within its caller's transaction, which works only if the factory has no transactions. */
@Stateless
public class Quotes {

    private static final long WAIT_MILLIS = 60_000;

    @Resource(lookup = "java:/jms/Host")
    private ConnectionFactory factory;

    public String quote(String text) throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Message request = context.createTextMessage(text);
            context.createProducer().send(context.createQueue("ASK"), request);
            String selector = "JMSCorrelationID='" + request.getJMSMessageID() + "'";
            return context.createConsumer(context.createQueue("ANSWER"), selector)
                    .receiveBody(String.class, WAIT_MILLIS);
        }
    }
}
