// SPDX-License-Identifier: Apache-2.0
package com.example.sample;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.logging.Logger;

/** Fails on each message that contains "poison". Its listener port, lp/orders, names the queue and the limits. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders")})
public class SampleBean implements MessageListener {
    private static final Logger LOG = Logger.getLogger(SampleBean.class.getName());

    @Override
    public void onMessage(Message message) {
        try {
            if (message.getBody(String.class).contains("poison")) {
                throw new IllegalArgumentException("this message is not a valid order");
            }
            LOG.info("processed " + message.getJMSMessageID());
        } catch (JMSException unreadable) {
            throw new EJBException(unreadable);
        }
    }
}
