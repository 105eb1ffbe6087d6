// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.AccessTimeout;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.JMSException;
import javax.naming.NamingException;

/** Keeps one session for all its callers' transactions. */
@Singleton
@AccessTimeout(-1)
public class SingletonEjb {

    private final Senders senders = new Senders(Sender::ofSession);

    @TransactionAttribute(TransactionAttributeType.SUPPORTS)
    public void send(Pool pool, String text) throws JMSException, NamingException {
        senders.of(pool).send(text);
    }

    public void run(Runnable work) {
        work.run();
    }
}
