// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Optional;

/** Asks the queue manager which message a selector would give. Only JMS takes a selector. For one thread at a time. */
final class SelectedMessages implements AutoCloseable {

    record Found(String id, int backoutCount) { }

    private final OwnConnection own;
    private Connection connection; // null until it is needed

    SelectedMessages(OwnConnection own) {
        this.own = own;
    }

    /** @param selector null for any message; it must exclude those at BOTHRESH, which IBM's browser would move */
    Optional<Found> first(String selector) throws JMSException {
        return ContextLoader.callAsAdapter(() -> {
            if (connection == null) {
                connection = own.connections.connection();
                connection.start();
            }
            try (Session session = MqConnections.session(connection,
                    () -> connection.createSession(false, Session.AUTO_ACKNOWLEDGE));
                    QueueBrowser browser = session.createBrowser(own.queue.queue(), selector)) {
                Message message = JmsLookup.next(browser.getEnumeration());
                return message == null ? Optional.empty() : Optional.of(new Found(message.getJMSMessageID(),
                        message.getIntProperty("JMSXDeliveryCount") - 1));
            }
        });
    }

    @Override
    public void close() {
        Connection old = connection;
        connection = null;
        try {
            if (old != null) {
                old.close();
            }
        } catch (JMSException e) {
            AdapterMessage.PROVIDER_ERROR.debug(own.port, e);
        }
    }
}
