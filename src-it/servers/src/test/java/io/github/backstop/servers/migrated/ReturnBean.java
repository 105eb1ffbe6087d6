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

/** A bean without a descriptor. Its annotation names a destination that WebSphere's configuration overrides. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "javax.jms.Queue"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "jms/Overridden")})
public class ReturnBean implements MessageListener {

    @Resource(name = "jms/factory")
    private ConnectionFactory factory;

    @Resource(name = "jms/answers")
    private Queue answers;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            // the property exists only if the queue has kept mqmdReadEnabled
            context.createProducer().send(answers, "RETURNED " + Integer.parseInt(message.getBody(String.class))
                    + " by " + message.getStringProperty("JMS_IBM_MQMD_UserIdentifier").strip());
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }
}
