// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

/** Forwards each text to a mainframe's queue. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "destination", propertyValue = "TEXTS"))
public class HostBean implements MessageListener {

    @Resource(lookup = "jms/hostFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "jms/host")
    private Queue host;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(host, message.getBody(String.class));
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }
}
