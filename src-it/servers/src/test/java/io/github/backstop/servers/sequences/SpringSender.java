// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import javax.naming.NamingException;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** Sends with Spring's template. */
public final class SpringSender {

    private static final CachingConnectionFactory CACHE = new CachingConnectionFactory();

    private SpringSender() { }

    static void send(Pool pool, boolean transacted, String text) throws NamingException {
        JmsTemplate template = new JmsTemplate(pool.kept());
        template.setSessionTransacted(transacted);
        template.convertAndSend(Sender.REPLIES, text);
    }

    /** The cache opens several sessions on one connection, which only one of the pools allows. */
    static void sendCached(String text) throws NamingException {
        CACHE.setReconnectOnException(false);
        CACHE.setTargetConnectionFactory(Pool.UNSHARED.kept());
        new JmsTemplate(CACHE).convertAndSend(Sender.REPLIES, text);
    }

    static void emptyCache() {
        CACHE.resetConnection();
    }
}
