// SPDX-License-Identifier: Apache-2.0
package com.example.billing;

import io.github.backstop.ejb.Backstopped;
import io.github.backstop.ejb.MessageDisposition;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * Bills orders. It names only its port, where the administrator sets the queue and Maximum retries. A copy of this bean
 * needs its own entry in META-INF/glassfish-ejb-jar.xml.
 */
@Backstopped
@MessageDriven(activationConfig =
        @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders"))
public class BillingBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try {
            String order = message.getBody(String.class);
            if (order == null || order.isBlank()) {
                MessageDisposition.reject(message, "the order is empty"); // no retry can help
            } else if (order.contains("poison")) {
                throw new IllegalStateException("no such customer");
            } else {
                System.getLogger("billing").log(System.Logger.Level.INFO, "billed " + message.getJMSMessageID());
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
