// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.common.property.InvalidPropertyException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

/** One way to consume: the finders that it runs, and the sessions that they need. */
public interface ConsumerType {

    /** Returns the name that operators see. */
    String name();

    /**
     * Returns whether a bean without a global transaction gets a locally transacted session. In any other, IBM's client
     * gets a non-persistent message outside syncpoint, so a failure would lose it.
     */
    default boolean usesLocalTransactions() {
        return true;
    }

    /** Returns whether even a non-persistent message stays on its queue when no other queue takes it. */
    default boolean keepsUnmovableMessages() {
        return false;
    }

    /** Returns whether IBM's client sees a message at BOTHRESH before the port does, and then moves it. */
    default boolean letsClientMove(MessageSource source) {
        return true;
    }

    /** Returns whether sessions may use the {@link DirectReceiver}. */
    default boolean receivesDirectly() {
        return false;
    }

    /** Returns whether a batch may take its further messages from the {@link DirectReceiver}. */
    default boolean batches() {
        return receivesDirectly();
    }

    /** Returns the type to use, now that the queue is known. In a global transaction, all types' sessions are alike. */
    default ConsumerType forQueue(DeliveryLoop loop, PooledSession first, QueueAccess access, boolean xa)
            throws JMSException {
        return this;
    }

    /** Returns whether every session waits for messages itself, so that all must be open. */
    default boolean needsAllSessions() {
        return false;
    }

    /** Returns whether its sessions share a subscription that ends when the last of them closes. */
    default boolean sharesSubscription() {
        return false;
    }

    /** Prepares a new session, or the replacement of one. */
    default void prepare(PooledSession session) throws JMSException { }

    /** Returns whether a session still holds its message after a fetch that was never run, and must be replaced. */
    default boolean loadsSessions() {
        return false;
    }

    /** Returns whether a message that a session has got is off its queue whatever the bean does. */
    default boolean isAcknowledgedOnReceipt(PooledSession session, Message message) {
        return false;
    }

    /**
     * Creates the finders for one start of the port.
     *
     * @throws InvalidPropertyException if they cannot work with the queue
     */
    List<Finder> finders(DeliveryLoop loop, QueueAccess access) throws JMSException, MQException;
}
