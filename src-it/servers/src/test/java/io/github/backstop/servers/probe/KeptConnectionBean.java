// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Connects once, forwards each delivery, and rolls back the first two deliveries of a message. */
public class KeptConnectionBean implements MessageListener {

    @Resource
    private MessageDrivenContext context;
    private final Map<String, Connection> connections = new LinkedHashMap<>();

    @PostConstruct
    void connect() {
        try {
            for (String factory : List.of("jms/probe", "jms/untracked")) {
                connections.put(factory, InitialContext.<ConnectionFactory>doLookup(factory).createConnection());
            }
        } catch (JMSException | NamingException failed) {
            throw new EJBException(failed);
        }
    }

    /** The text names the connection factory to send with. */
    @Override
    public void onMessage(Message message) {
        try (Session session = connections.get(message.getBody(String.class)).createSession()) {
            int delivery = message.getIntProperty("JMSXDeliveryCount");
            session.createProducer(session.createQueue("PROBE.OUT"))
                    .send(session.createTextMessage("delivery " + delivery));
            if (delivery < 3) {
                context.setRollbackOnly();
            }
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }
}
