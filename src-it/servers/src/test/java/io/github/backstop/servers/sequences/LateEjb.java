// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.Stateful;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import javax.naming.NamingException;

/** Sends just before its transaction commits, when Payara has already returned to the caller's call. */
@Stateful(passivationCapable = false)
public class LateEjb {

    private ConnectionFactory factory;
    private JMSContext kept;

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void open() throws NamingException {
        factory = Pool.UNSHARED.kept();
        kept = factory.createContext();
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void sendOnKeptSession() throws NamingException {
        new Callback(() -> send(kept, "kept"), () -> { }).register();
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void sendOnNewSession() throws NamingException {
        new Callback(() -> {
            try (JMSContext fresh = factory.createContext()) {
                send(fresh, "new");
            }
        }, () -> { }).register();
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(KeptObjectsBean.LATE), text);
    }
}
