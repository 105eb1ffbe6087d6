// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Copies each text to PROBE.ECHO. Tests deploy it many times, each time with other activation properties. */
public class EchoBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = InitialContext.<ConnectionFactory>doLookup("jms/probe").createContext()) {
            context.createProducer().send(context.createQueue("PROBE.ECHO"), message.getBody(String.class));
        } catch (JMSException | NamingException failed) {
            throw new EJBException(failed);
        }
    }
}
