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

/** Written for IBM's adapter. Forwards each number, and fails on other text. */
@MessageDriven(activationConfig = @ActivationConfigProperty(propertyName = "maxPoolDepth", propertyValue = "3"))
public class RelayBean implements MessageListener {

    @Resource(lookup = "jms/cf")
    private ConnectionFactory factory;

    @Resource(lookup = "jms/out")
    private Queue out;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            String text = message.getBody(String.class);
            context.createProducer().send(out, text);
            Integer.parseInt(text);
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }
}
