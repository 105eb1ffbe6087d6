// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.ejb.EJBException;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Has no global transaction, and commits its reply on the session. */
public class CommittingBean implements MessageListener {
    @Override
    public void onMessage(Message request) {
        try (Connection connection = InitialContext.<ConnectionFactory>doLookup("jms/probe").createConnection()) {
            Session session = connection.createSession(true, 0);
            session.createProducer(session.createQueue("PROBE.ECHO"))
                    .send(session.createTextMessage(request.getBody(String.class)));
            session.commit();
        } catch (JMSException | NamingException failed) {
            throw new EJBException(failed);
        }
    }
}
