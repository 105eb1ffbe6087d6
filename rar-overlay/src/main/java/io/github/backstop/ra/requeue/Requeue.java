// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.runtime.Activation;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import java.util.Optional;

/**
 * Decides which messages the bean must not see, and moves them. The methods that move must be called after the
 * message's transaction has ended. The defaults move nothing.
 */
public interface Requeue extends AutoCloseable {
    /** The provider's consumer moves messages; the port does not. */
    Requeue NONE = () -> { };

    /**
     * For one activation of a port, by its settings.
     *
     * @param port     for logs
     * @param bean     that the port delivers to
     * @param queue    that it delivers from
     * @param keepsAll whether a message stays where nothing takes it, even if it is not persistent (A30)
     */
    static Requeue of(Activation activation, MqConnections connections, String port, String bean, SourceQueue queue,
                      boolean keepsAll) {
        return new PortRequeue(activation, connections,
                new PortRequeue.Origin(port, bean, queue.name(), queue, keepsAll), activation.time().clock());
    }

    /** As {@link #of}, for the managed queue of a subscription. The journal names the topic. */
    static Requeue ofSubscription(Activation activation, MqConnections connections, String port, String bean,
                                  String topic, SourceQueue queue, boolean keepsAll) {
        return new PortRequeue(activation, connections, new PortRequeue.Origin(port, bean, topic, queue, keepsAll),
                activation.time().clock());
    }

    /**
     * Ties moves and operator actions to the queue manager that the consumer has reached. With outageDetection it also
     * learns the threshold and puts back the messages that are due, so call it before the first delivery.
     */
    default void connectedTo(Connection consumer) throws MQException {
        connectedTo(MqConnections.queueManagerId(consumer));
    }

    /** As {@link #connectedTo(Connection)}, given the QMID. */
    default void connectedTo(String queueManagerId) throws MQException { }

    /** Identifies a received message. Call it before the bean sees the message. Never throws. */
    default MessageReference reference(Message message) {
        return MessageTraits.reference("", "", message);
    }

    /** Identifies a browsed message by its token. */
    default MessageReference reference(MQMessage browsed, byte[] token) {
        return MessageTraits.reference("", "", browsed, token);
    }

    /** Whether the bean must not see the message. Roll back, then call {@code moveHeldBack}. */
    default boolean holdsBack(MessageReference message) {
        return false;
    }

    default MoveOutcome moveHeldBack(MessageReference message) {
        return MoveOutcome.NOT_DUE;
    }

    /**
     * Gives a browsed message a fresh backout count at the end of its queue. If that is refused, the result is
     * {@code NOT_DUE} if a session is to get the message all the same, and {@code KEPT} if it must stay.
     */
    default MoveOutcome putBack(MessageReference message) {
        return MoveOutcome.NOT_DUE;
    }

    /** Dead-letters a message that no consumer selects, unless its backout count has changed. */
    default MoveOutcome moveUnwanted(MessageReference message) {
        return MoveOutcome.NOT_DUE;
    }

    /** Moves a message that the client cannot read, unchanged and whatever the threshold, and logs the cause. */
    default MoveOutcome moveUnreadable(MessageReference message, Throwable cause) {
        return MoveOutcome.NOT_DUE;
    }

    /** Moves or puts back the message of a failed delivery after which the port goes on, if that is due. */
    default MoveOutcome afterFailure(MessageReference message, FailedDelivery failure) {
        return MoveOutcome.NOT_DUE;
    }

    /** Returns the queue's BOTHRESH and BOQNAME for a start; empty if it gives no answer within a few seconds. */
    default Optional<RequeueRule> clientsRule() {
        return Optional.empty();
    }

    /** Makes the move that IBM's client would make at its next get of this failed message. Returns whether it has. */
    default boolean moveBeforeClient(MessageReference message) {
        return false;
    }

    /**
     * As {@link #moveBeforeClient}, for messages that are at BOTHRESH already. Call it before the first get.
     *
     * @param selector null if every message is the port's
     */
    default void moveWaitingBeforeClient(String selector) { }

    /**
     * As {@link #moveBeforeClient}, for the messages at BOTHRESH that a get with this selector would meet.
     *
     * @return whether none is left for that get
     */
    default boolean moveSelectedBeforeClient(String selector) {
        return false;
    }

    /** Returns whether the latest move was of a message with this id. */
    default boolean hasJustMoved(String messageId) {
        return false;
    }

    @Override
    void close();
}
