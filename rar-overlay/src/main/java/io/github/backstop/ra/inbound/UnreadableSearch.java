// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.KeepAliveRace;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.MoveOutcome;
import jakarta.jms.Connection;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds and moves the message on which a get has failed. The client's exception names no message. So a suspect is got
 * once more in a local transaction: if that fails too, the message that is missing from the queue until the rollback
 * is the unreadable one.
 *
 * @param scan how many messages at the head of the queue are looked at
 */
record UnreadableSearch(DeliveryLoop loop, SearchedQueue queue, int scan, DescriptorBrowser browser, JmsLookup lookup) {

    private static final int ROUNDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Returns whether an unreadable message was identified. */
    static boolean findAndMove(DeliveryLoop loop, SearchedQueue queue, int scan, Optional<String> messageId,
                               Throwable cause) throws JMSException, MQException {
        try (DescriptorBrowser browser = DescriptorBrowser.open(loop.source(), queue, 0);
                Connection connection = connect(loop)) {
            connection.start();
            Session session = KeepAliveRace.retry(() -> connection.createSession(true, Session.SESSION_TRANSACTED));
            JmsLookup lookup = new JmsLookup(session, forTrial(loop, queue.queue(), cause));
            return new UnreadableSearch(loop, queue, scan, browser, lookup).run(messageId, cause);
        } catch (JMSException e) {
            if (loop.access().byId() || !refusesSelector(e)) {
                throw e;
            }
            return false; // the client still moves the message at BOTHRESH
        }
    }

    /** A subscription's queue lacks the topic's settings, without which a failed conversion would not fail again. */
    private static Queue forTrial(DeliveryLoop loop, PortQueue queue, Throwable cause) throws JMSException {
        if (MqFailure.of(cause).reason() == 0 || !(loop.source().destination() instanceof PortTopic topic)) {
            return queue.queue();
        }
        MQQueue converting = (MQQueue) MqConnections.queue(queue.name());
        converting.setReceiveConversion(WMQConstants.WMQ_RECEIVE_CONVERSION_QMGR);
        converting.setReceiveCCSID(((MQDestination) topic.topic()).getReceiveCCSID());
        return converting;
    }

    private static boolean refusesSelector(JMSException e) {
        return e instanceof InvalidSelectorException || MqFailure.of(e).reason() == CMQC.MQRC_MSG_ID_ERROR;
    }

    /** Not the loop's connection: closing a consumer there would wait for the connection consumer's thread. */
    static Connection connect(DeliveryLoop loop) throws JMSException {
        return new MqConnections(loop.source().connections().settings().withoutClientId())
                .connection(MqConnections.queueManagerId(loop.connection()));
    }

    private boolean run(Optional<String> messageId, Throwable cause) throws JMSException, MQException {
        for (int round = 0; round < ROUNDS && loop.isAdmitting(); round++) {
            for (String suspect : messageId.isPresent() ? List.of(messageId.get()) : backedOut()) {
                if (moveIfUnreadable(suspect, cause)) {
                    return true;
                }
            }
            loop.pause(PAUSE);
        }
        return false;
    }

    private List<String> backedOut() throws MQException {
        return browser.list(null, CMQC.MQGMO_NONE, scan).stream().filter(message -> message.backoutCount() > 0)
                .map(MessageReference::messageId).distinct().toList();
    }

    private boolean moveIfUnreadable(String id, Throwable firstCause) throws JMSException, MQException {
        List<MessageReference> before = withId(id);
        // A trial get of a good message would raise its backout count.
        String condition = before.size() == 1 ? queue.selector()
                : JmsLookup.both(JmsLookup.BACKOUT_COUNT + " > 0", queue.selector());
        if (before.isEmpty() || lookup.shows(1, selector(id, condition)) || !withId(id).equals(before)) {
            return false;
        }
        Throwable cause = null;
        List<MessageReference> taken = List.of();
        ClientLog.listen(loop);
        try (MessageConsumer consumer = lookup.session().createConsumer(lookup.queue(), selector(id, condition))) {
            if (consumer.receiveNoWait() == null) {
                lookup.session().commit(); // the client may have moved it
                return !withId(id).containsAll(before);
            }
        } catch (JMSException | RuntimeException | Error e) {
            if (MqFailure.of(e).reason() == CMQC.MQRC_OBJECT_IN_USE) {
                return moveWithoutTrial(before.get(0), firstCause);
            } else if (!loop.unreadable().mayHaveCaused(e)) {
                throw e;
            }
            cause = e;
            taken = missing(before);
        } finally {
            ClientLog.stopListening();
            lookup.session().rollback();
        }
        if (cause == null || taken.size() != 1) {
            return false;
        }
        move(taken.get(0), cause);
        return true;
    }

    /** Without an index by MsgId, only the head of the queue is scanned. It grows after each search that fails. */
    private List<MessageReference> withId(String id) throws MQException {
        return loop.access().byId() ? browser.withId(id) : browser.list(null, CMQC.MQGMO_NONE, scan).stream()
                .filter(message -> message.messageId().equals(id)).toList();
    }

    /** Asks by token, because a message that has only left the scanned head of the queue must not count. */
    private List<MessageReference> missing(List<MessageReference> messages) throws MQException {
        List<MessageReference> missing = new ArrayList<>();
        for (MessageReference message : messages) {
            if (browser.find(message, CMQC.MQGMO_NONE) == null) {
                missing.add(message);
            }
        }
        return missing;
    }

    /** An equality can become a get by MsgId, which needs the index. The negation is tested on each message. */
    private String selector(String id, String condition) {
        return loop.access().byId() ? JmsLookup.selector(id, condition)
                : JmsLookup.both("NOT (JMSMessageID <> '" + id + "')", condition);
    }

    /**
     * With DEFSOPT(EXCL), JMS cannot get beside a connection consumer. It can still browse this very message. A browser
     * hides the error if a queue without an index refuses to select by id, so there it must not be shown without the
     * id either.
     */
    private boolean moveWithoutTrial(MessageReference first, Throwable cause) throws JMSException, MQException {
        boolean unreadable = first.backoutCount() > 0 && !lookup.shows(1, selector(first.messageId(), null))
                && (loop.access().byId() || !lookup.showsAmong(scan, first.messageId(), queue.selector()))
                && first.equals(browser.find(first, CMQC.MQGMO_NONE));
        if (unreadable) {
            move(first, cause);
        }
        return unreadable;
    }

    private void move(MessageReference message, Throwable cause) throws MQException {
        for (int round = 0; round < ROUNDS; round++) {
            MessageReference now = browser.find(message, CMQC.MQGMO_NONE);
            if (now != null && queue.requeue().moveUnreadable(now, cause) != MoveOutcome.NOT_THERE) {
                return;
            }
            loop.pause(PAUSE);
        }
        // The client has moved it at BOTHRESH, or another session has it and will fail on it.
        InboundLog.UNREADABLE.log(loop.source().port(), message.messageId(), FailureCause.of(cause).line());
    }
}
