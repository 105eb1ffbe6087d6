// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;

/** Finds out whether a pooled session is in the server's transaction. JMS has no way to ask. */
public final class Enlistment {
    private Enlistment() { }

    /** Returns whether {@link #isXa} can be trusted: on ActiveMQ Classic and Artemis. */
    static boolean isShownBy(AnsweredSend provider) {
        return provider != AnsweredSend.WAITS;
    }

    /**
     * Without XA, ActiveMQ gives a session without a transaction, and Artemis one that can commit by itself.
     *
     * @param session with no work in it, as this tries to commit it
     */
    public static boolean isXa(Session session) {
        try {
            if (session.getTransacted()) {
                session.commit();
            }
            return false;
        } catch (JMSException | RuntimeException refused) {
            return refused instanceof TransactionInProgressException;
        }
    }
}
