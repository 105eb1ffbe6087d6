// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.port.policy.FailureCause;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.MoveOutcome;
import jakarta.jms.Connection;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds and moves messages on which IBM's client throws instead of moving them itself. The exception names no message.
 * So a suspect is got once more in a local transaction: if that fails too, the message that is missing from the queue
 * until the rollback is the unreadable one. Thread safe.
 */
final class UnreadableMessages {

    /** Failed gets in a row that no message explains; then the consumer itself is taken to be at fault. */
    private static final int MOST_UNEXPLAINED = 50;
    private static final int FIRST_SCAN = 64;
    private static final int LONGEST_SCAN = 65_536;
    private static final int ROUNDS = 3;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final DeliveryLoop loop;
    private final AtomicInteger unexplained = new AtomicInteger();
    private final AtomicInteger searches = new AtomicInteger();
    private final BackoutQueueSearch backoutQueue;
    private int scan = FIRST_SCAN; // guarded by this

    UnreadableMessages(DeliveryLoop loop) {
        this.loop = loop;
        backoutQueue = new BackoutQueueSearch(loop);
    }

    /** Returns whether a get failed inside the client, and not with an answer of the queue manager. */
    static boolean mayHaveCaused(Throwable thrown) {
        MqFailure failure = MqFailure.of(thrown);
        return failure.kind() == MqFailure.Kind.CONSUMER_FAILED && failure.reason() == 0
                && !(thrown instanceof LinkageError);
    }

    void readOne() {
        unexplained.set(0);
    }

    /** Sessions that fail on the same message meanwhile wait here, so they cannot keep taking it from the mover. */
    void afterFailedGet(Throwable cause, Optional<String> messageId) throws JMSException, MQException {
        int before = searches.get();
        synchronized (this) {
            if (searches.get() != before || !loop.isAdmitting()) {
                return;
            }
            boolean found = loop.source().destination() instanceof PortQueue && search(messageId, cause);
            searches.incrementAndGet();
            if (found) {
                scan = FIRST_SCAN;
                unexplained.set(0);
                return;
            }
            scan = Math.min(2 * scan, LONGEST_SCAN);
        }
        // On a topic only the client can reach the message, and moves it at BOTHRESH.
        String id = messageId.orElse("(id unknown)");
        String why = FailureCause.of(cause).line();
        InboundMessage.UNREADABLE.log(loop.source().port(), id, why);
        if (messageId.isEmpty() && loop.source().destination() instanceof PortQueue) {
            backoutQueue.start(why);
        }
        if (unexplained.incrementAndGet() >= MOST_UNEXPLAINED) {
            loop.activation.consumerFailed(MOST_UNEXPLAINED + " gets in a row failed, the last of message " + id + ": "
                    + why + "; with BOTHRESH and BOQNAME on the queue, or the model queue of a topic, it is moved");
        }
    }

    private boolean search(Optional<String> messageId, Throwable cause) throws JMSException, MQException {
        try (DescriptorBrowser browser = DescriptorBrowser.open(loop, 0);
                Connection connection = connect(loop)) {
            connection.start();
            JmsLookup lookup = new JmsLookup(connection.createSession(true, Session.SESSION_TRANSACTED),
                    loop.source().queue().queue());
            for (int round = 0; round < ROUNDS && loop.isAdmitting(); round++) {
                for (String suspect : messageId.isPresent() ? List.of(messageId.get()) : backedOut(browser)) {
                    if (moveIfUnreadable(suspect, cause, browser, lookup)) {
                        return true;
                    }
                }
                loop.pause(PAUSE);
            }
            return false;
        } catch (JMSException e) {
            if (loop.access().byId() || !refusesSelector(e)) {
                throw e;
            }
            return false; // the client still moves the message at BOTHRESH
        }
    }

    private static boolean refusesSelector(JMSException e) {
        return e instanceof InvalidSelectorException || MqFailure.of(e).reason() == CMQC.MQRC_MSG_ID_ERROR;
    }

    /** Not the loop's connection: closing a consumer there would wait for the connection consumer's thread. */
    static Connection connect(DeliveryLoop loop) throws JMSException {
        return new MqConnections(loop.source().connections().settings().withoutClientId())
                .connection(MqConnections.queueManagerId(loop.connection()));
    }

    private List<String> backedOut(DescriptorBrowser browser) throws MQException {
        return browser.list(null, CMQC.MQGMO_NONE, scan).stream().filter(message -> message.backoutCount() > 0)
                .map(MessageReference::messageId).distinct().toList();
    }

    private boolean moveIfUnreadable(String id, Throwable firstCause, DescriptorBrowser browser, JmsLookup lookup)
            throws JMSException, MQException {
        List<MessageReference> before = withId(browser, id);
        // A trial get of a good message would raise its backout count.
        String condition = before.size() == 1 ? loop.source().selector()
                : JmsLookup.both("JMSXDeliveryCount > 1", loop.source().selector());
        if (before.isEmpty() || shows(lookup, id, condition) || !withId(browser, id).equals(before)) {
            return false;
        }
        Throwable cause = null;
        List<MessageReference> taken = List.of();
        ClientLog.listen(loop.source());
        try (MessageConsumer consumer = lookup.session().createConsumer(lookup.queue(), selector(id, condition))) {
            if (consumer.receiveNoWait() == null) {
                lookup.session().commit(); // the client may have moved it
                return !withId(browser, id).containsAll(before);
            }
        } catch (JMSException | RuntimeException | Error e) {
            if (MqFailure.of(e).reason() == CMQC.MQRC_OBJECT_IN_USE) {
                // Without an index, an empty browse proves nothing: the queue may have refused the selector.
                return loop.access().byId() && moveWithoutTrial(before.get(0), firstCause, browser, lookup);
            } else if (!mayHaveCaused(e)) {
                throw e;
            }
            cause = e;
            taken = missing(before, browser);
        } finally {
            ClientLog.stopListening();
            lookup.session().rollback();
        }
        if (cause == null || taken.size() != 1) {
            return false;
        }
        move(taken.get(0), cause, browser);
        return true;
    }

    /** Without an index by MsgId, only the head of the queue is scanned. It grows after each search that fails. */
    private List<MessageReference> withId(DescriptorBrowser browser, String id) throws MQException {
        return loop.access().byId() ? browser.withId(id) : browser.list(null, CMQC.MQGMO_NONE, scan).stream()
                .filter(message -> message.messageId().equals(id)).toList();
    }

    /** Asks by token, because a message that has only left the scanned head of the queue must not count. */
    private static List<MessageReference> missing(List<MessageReference> messages, DescriptorBrowser browser)
            throws MQException {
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

    private boolean shows(JmsLookup lookup, String id, String condition) throws JMSException {
        try (QueueBrowser browser = lookup.session().createBrowser(lookup.queue(), selector(id, condition))) {
            return JmsLookup.next(browser.getEnumeration()) != null;
        }
    }

    /** With DEFSOPT(EXCL), JMS cannot get beside a connection consumer. It can still browse this very message. */
    private boolean moveWithoutTrial(MessageReference first, Throwable cause, DescriptorBrowser browser,
                                     JmsLookup lookup) throws JMSException, MQException {
        boolean unreadable = first.backoutCount() > 0 && !shows(lookup, first.messageId(), null)
                && first.equals(browser.find(first, CMQC.MQGMO_NONE));
        if (unreadable) {
            move(first, cause, browser);
        }
        return unreadable;
    }

    private void move(MessageReference message, Throwable cause, DescriptorBrowser browser) throws MQException {
        for (int round = 0; round < ROUNDS; round++) {
            MessageReference now = browser.find(message, CMQC.MQGMO_NONE);
            if (now != null && loop.requeue().moveUnreadable(now, cause) != MoveOutcome.NOT_THERE) {
                return;
            }
            loop.pause(PAUSE);
        }
        // The client has moved it at BOTHRESH, or another session has it and will fail on it.
        InboundMessage.UNREADABLE.log(loop.source().port(), message.messageId(), FailureCause.of(cause).line());
    }
}
