// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders"),
    @ActivationConfigProperty(propertyName = "recoveryInterval", propertyValue = "1"),
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop")})
public class PaymentBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Payments.book(message.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
