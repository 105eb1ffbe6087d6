// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.PooledSession;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * The listener of one delivery. The loaded reference becomes a message only inside {@code Session.run}. At other times
 * the session has no listener, because the client would refuse to receive or send beside one (JMSCC0033).
 */
final class LoadedMessage implements MessageListener {

    private Fetch.Bean bean; // null after the delivery

    private LoadedMessage(Fetch.Bean bean) {
        this.bean = bean;
    }

    static void fetch(PooledSession session, Fetch.Bean bean) throws JMSException {
        LoadedMessage listener = new LoadedMessage(bean);
        session.jms().setMessageListener(listener);
        try {
            session.jms().run();
        } finally {
            listener.bean = null; // IBM's client keeps a session that broke within a branch, and with it this listener
        }
        try {
            session.jms().setMessageListener(null);
        } catch (JMSException closed) {
            // the end of the transaction shows what became of the message
        }
    }

    @Override
    public void onMessage(Message message) {
        bean.deliver(message); // the end of the transaction decides what becomes of it
    }
}
