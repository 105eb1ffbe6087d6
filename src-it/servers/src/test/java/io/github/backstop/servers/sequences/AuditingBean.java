// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Keeps a session of a pool without transactions, for a record that survives the rollback. */
public class AuditingBean implements MessageListener {

    public static final String AUDIT = "AUDIT";
    /** The first delivery of a message that ends with this throws, so the server discards the bean. */
    public static final String FAILS_ONCE = " fails once";

    @Resource(lookup = "jms/audit")
    private ConnectionFactory factory;
    private JMSContext context;

    @PostConstruct
    void open() {
        context = factory.createContext();
    }

    @PreDestroy
    void close() {
        context.close();
    }

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            context.createProducer().send(context.createQueue(AUDIT), text);
            if (text.endsWith(FAILS_ONCE) && !message.getJMSRedelivered()) {
                throw new IllegalArgumentException(text);
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
