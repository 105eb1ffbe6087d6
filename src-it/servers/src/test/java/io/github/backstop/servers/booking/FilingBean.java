// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes the place of the distribution's sample bean, and creates a file for each text in its server's directory. */
@MessageDriven(name = "SampleBean", activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders")})
public class FilingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        try {
            Files.createFile(Path.of(System.getProperty("shop.directory"), message.getBody(String.class)));
        } catch (JMSException | IOException e) {
            throw new EJBException(e);
        }
    }
}
