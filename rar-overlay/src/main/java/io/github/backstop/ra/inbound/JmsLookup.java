// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.runtime.retry.Choice;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Enumeration;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks a JMS browser about the messages that have one MsgId. */
public record JmsLookup(Session session, Queue queue) {

    /** IBM does not say whether JMSXDeliveryCount starts at 0 or 1 in a selector, so selectors name this field. */
    public static final String BACKOUT_COUNT = "Root.MQMD.BackoutCount";
    /** Selects by message id, which the queue manager looks up without reading the queue. */
    public static final String NO_MESSAGE = "JMSMessageID = 'ID:" + "f".repeat(48) + "'";

    /** Returns a selector for the messages with the id that meet the condition, which may be null. */
    public static String selector(String messageId, String condition) {
        return both("JMSMessageID = '" + messageId + "'", condition);
    }

    /**
     * As {@link #selector(String, String)}, in a form that is never turned into a get by MsgId. The queue manager then
     * reads the queue for the message, and needs no index.
     */
    static String scanning(String messageId, String condition) {
        return both("JMSMessageID IN ('" + messageId + "')", condition);
    }

    /**
     * Returns a selector for the choice of a trial among the messages that meet the condition; null for any message.
     *
     * @param byId false on a z/OS shared queue without an index, which refuses a get by id
     */
    public static String selector(Choice choice, String condition, boolean byId) {
        String selector = below(choice.below(), condition);
        if (!choice.except().isEmpty()) {
            selector = both(choice.except().entrySet().stream().map(id -> except(id.getKey(), id.getValue()))
                    .collect(Collectors.joining(" AND ")), selector);
        }
        return choice.id().isPresent() && byId ? selector(choice.id().get(), selector) : selector;
    }

    /**
     * Returns a selector for the messages below BOTHRESH that meet the condition, which may be null. A queue manager
     * that takes the field for an unknown property selects every message, not none.
     *
     * @param threshold 0 for none, which leaves the condition as it is
     */
    public static String below(int threshold, String condition) {
        return threshold == 0 ? condition
                : both("(%1$s IS NULL OR %1$s < ".formatted(BACKOUT_COUNT) + threshold + ")", condition);
    }

    private static String except(String messageId, int fromCount) {
        String other = "JMSMessageID <> '" + messageId + "'";
        return fromCount == 0 ? other : "(" + other + " OR " + BACKOUT_COUNT + " < " + fromCount + ")";
    }

    /** Joins a comparison and a condition, which may be null. */
    public static String both(String comparison, String condition) {
        return condition == null ? comparison : comparison + " AND (" + condition + ")";
    }

    /**
     * Returns whether the browser shows at least that many. It ends without an exception at a message that it cannot
     * read, so false alone proves nothing.
     */
    public boolean shows(int count, String messageId, String condition) throws JMSException {
        return shows(count, selector(messageId, condition));
    }

    /** The opposite of showing one, except that it is false too if the heap had no room for a message. */
    public boolean showsNone(String messageId, String condition) throws JMSException {
        try (QueueBrowser browser = session.createBrowser(queue, selector(messageId, condition))) {
            return !browser.getEnumeration().hasMoreElements();
        } catch (OutOfMemoryError | StackOverflowError unknown) {
            return false;
        }
    }

    /** As {@link #shows(int, String, String)}, for a complete selector. */
    boolean shows(int count, String selector) throws JMSException {
        try (QueueBrowser browser = session.createBrowser(queue, selector)) {
            Enumeration<?> messages = browser.getEnumeration();
            int shown = 0;
            while (shown < count && next(messages) != null) {
                shown++;
            }
            return shown == count;
        }
    }

    /** Returns whether one of the first messages that meet the condition has the id. Does not select by id. */
    boolean showsAmong(int first, String messageId, String condition) throws JMSException {
        try (QueueBrowser browser = session.createBrowser(queue, condition)) {
            Enumeration<?> messages = browser.getEnumeration();
            Message message = next(messages);
            for (int shown = 1; message != null && !messageId.equals(message.getJMSMessageID()); shown++) {
                message = shown < first ? next(messages) : null;
            }
            return message != null;
        }
    }

    /** Returns the first message that matches the selector and passes the test, or null. Reads all before it. */
    public MessageReference search(String selector, Predicate<MessageReference> test) throws JMSException {
        try (QueueBrowser browser = session.createBrowser(queue, selector)) {
            Enumeration<?> messages = browser.getEnumeration();
            for (Message message = next(messages); message != null; message = next(messages)) {
                MessageReference shown = Requeue.NONE.reference(message);
                if (test.test(shown)) {
                    return shown;
                }
            }
            return null;
        }
    }

    /** Returns whether the client or the queue manager has refused a selector. */
    public static boolean isRefusal(JMSException failure) {
        return failure instanceof InvalidSelectorException
                || MqFailure.of(failure).reason() == CMQC.MQRC_SELECTOR_SYNTAX_ERROR;
    }

    /** Returns null at the end, and at a message that the client cannot read. */
    public static Message next(Enumeration<?> messages) {
        try {
            return messages.hasMoreElements() ? (Message) messages.nextElement() : null;
        } catch (OutOfMemoryError | StackOverflowError damagedHeader) {
            return null;
        }
    }
}
