// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.asf;

import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.PooledSession;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The listener of one session. The loaded reference becomes a message only inside {@code Session.run}. */
final class LoadedMessage implements MessageListener {

    private Fetch.Bean bean;
    private boolean xa;
    private boolean backedOut;

    static void fetch(PooledSession session, Fetch.Bean bean) throws JMSException {
        ((LoadedMessage) session.jms().getMessageListener()).run(session, bean);
    }

    private void run(PooledSession session, Fetch.Bean receiver) {
        bean = receiver;
        xa = session.isXa();
        backedOut = false;
        try {
            session.jms().run();
        } catch (RuntimeException e) {
            if (!backedOut) {
                throw e;
            }
        } finally {
            bean = null;
        }
    }

    @Override
    public void onMessage(Message message) {
        if (!bean.deliver(message) && !xa) {
            backedOut = true; // an exception is the only way to make the client do that
            throw new IllegalStateException("the message was not processed");
        }
    }
}
