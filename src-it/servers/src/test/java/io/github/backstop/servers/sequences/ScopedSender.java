// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PreDestroy;
import jakarta.jms.JMSException;
import jakarta.transaction.TransactionScoped;
import java.io.Serializable;
import javax.naming.NamingException;

/** Closes its session when the transaction has completed, which is after the bean's call. */
@TransactionScoped
public class ScopedSender implements Serializable {

    private static final long serialVersionUID = 1L;

    private final transient Senders senders = new Senders(Sender::ofSession);

    public void send(Pool pool, String text) throws JMSException, NamingException {
        senders.of(pool).send(text);
    }

    @PreDestroy
    void close() {
        senders.close();
    }
}
