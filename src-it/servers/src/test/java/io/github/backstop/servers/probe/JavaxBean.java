// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import javax.ejb.EJBException;
import javax.ejb.MessageDrivenBean;
import javax.ejb.MessageDrivenContext;
import javax.jms.JMSException;
import javax.jms.Message;
import javax.jms.MessageListener;
import javax.jms.QueueConnection;
import javax.jms.QueueConnectionFactory;
import javax.jms.QueueSession;
import javax.jms.Session;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** {@link EchoBean} as written for J2EE. It runs only after its archive is converted. */
public class JavaxBean implements MessageDrivenBean, MessageListener {

    private static final long serialVersionUID = 1L;

    private transient QueueConnectionFactory factory;

    public void ejbCreate() {
        try {
            factory = InitialContext.doLookup("jms/queues");
        } catch (NamingException unbound) {
            throw new EJBException(unbound);
        }
    }

    @Override
    public void onMessage(Message message) {
        try (QueueConnection connection = factory.createQueueConnection()) {
            QueueSession session = connection.createQueueSession(true, Session.SESSION_TRANSACTED);
            session.createSender(session.createQueue("PROBE.ECHO")).send(message);
        } catch (JMSException failed) {
            throw new EJBException(failed);
        }
    }

    @Override
    public void setMessageDrivenContext(MessageDrivenContext context) {
        // not needed
    }

    @Override
    public void ejbRemove() {
        // nothing is kept open
    }
}
