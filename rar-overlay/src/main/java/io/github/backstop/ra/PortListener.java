// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;

/** Handles the messages of a {@link HostedPort}, on as many threads at once as the port has sessions. */
@FunctionalInterface
public interface PortListener {

    /**
     * The port commits the session when this returns, and rolls it back when it throws. The listener may also do either
     * itself. After its own commit, an exception only undoes what it has sent since.
     *
     * @param session the locally transacted session that got the message. If the listener keeps it or one of its
     *                producers, they work in the delivery of the calling thread, and throw outside a delivery.
     */
    void onMessage(Message message, Session session) throws JMSException;

    /** Returns the application's class, which operators see beside the port. */
    default Class<?> applicationClass() {
        return getClass();
    }
}
