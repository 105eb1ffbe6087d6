// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

/** Forwards each message through both its queue references, with the value of its environment entry. */
public class BoundBean implements MessageListener {
    @Resource(lookup = "jms/cf")
    private ConnectionFactory factory;
    @Resource(name = "jms/out")
    private Queue out;
    @Resource(name = "jms/copy", lookup = "jms/LOOKUP")
    private Queue copy;
    @Resource(name = "mode")
    private String mode;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = factory.createContext()) {
            String text = message.getBody(String.class);
            context.createProducer().send(out, text + " mode=" + mode).send(copy, text + " copy");
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }
}
