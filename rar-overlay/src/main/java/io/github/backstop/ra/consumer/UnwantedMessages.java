// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.SelectorCheck;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.util.Enumeration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Takes away messages that no active consumer of this adapter selects (messageRetention=false).
 *
 * <p>That a browser does not show a message proves nothing: a session may hold it, or the browser may have ended at an
 * unreadable one. So a message is removed only if it is shown when asked for by id, is not shown when asked for by id
 * and any selector, and has not been got meanwhile.
 *
 * @param selectors of all active consumers; empty if one of them takes every message
 */
record UnwantedMessages(DeliveryLoop loop, DescriptorBrowser marks, JmsLookup lookup,
                        Supplier<Optional<List<String>>> selectors) {

    /** At a time. */
    private static final int MOST = 1000;
    /** With a condition beside the id, the queue manager compares the id as it does beside a consumer's selector. */
    private static final String ANY_MESSAGE = "JMSPriority IS NULL OR JMSPriority IS NOT NULL";

    /** @param threshold BOTHRESH, at which a JMS browser would move a message; 0 if it cannot leave those out */
    void takeAway(int threshold) throws MQException, JMSException {
        Set<String> candidates = new LinkedHashSet<>();
        marks.list(null, CMQC.MQGMO_UNMARKED_BROWSE_MSG, MOST).forEach(message -> candidates.add(message.messageId()));
        Optional<List<String>> wanted = selectors.get();
        if (wanted.isEmpty()) {
            return;
        }
        for (String selector : wanted.get()) {
            if (!candidates.isEmpty()) {
                dropSelected(JmsLookup.below(threshold, selector), candidates);
            }
        }
        for (String id : candidates) {
            List<MessageReference> messages = marks.withId(id);
            if (!messages.isEmpty() && loop.isAdmitting() && areUnwanted(id, messages, threshold)) {
                messages.forEach(loop.requeue()::moveUnwanted);
            }
        }
    }

    private void dropSelected(String selector, Set<String> candidates) throws JMSException {
        try (QueueBrowser browser = lookup.session().createBrowser(lookup.queue(), selector)) {
            Enumeration<?> selected = browser.getEnumeration();
            for (Message message = JmsLookup.next(selected); message != null && !candidates.isEmpty();
                    message = JmsLookup.next(selected)) {
                candidates.remove(message.getJMSMessageID());
            }
        }
    }

    private boolean areUnwanted(String id, List<MessageReference> messages, int threshold)
            throws JMSException, MQException {
        // asked again: a port that has started since must find its messages
        Optional<List<String>> wanted = selectors.get();
        if (wanted.isEmpty()) {
            return false;
        }
        List<MessageReference> poison = messages.stream()
                .filter(message -> threshold > 0 && message.backoutCount() >= threshold).toList();
        // One at the threshold that nobody selects is left to the browser, or it would stay for ever.
        int limit = poison.isEmpty() ? threshold : 0;
        for (String selector : wanted.get()) {
            if (poison.stream().anyMatch(message -> mayBeSelected(message, selector))
                    || !lookup.showsNone(id, JmsLookup.below(limit, selector))) {
                return false;
            }
        }
        if (!lookup.shows(messages.size(), id, JmsLookup.below(limit, ANY_MESSAGE))) {
            SelectorCheck.of(loop).findsFault(id, false); // warns if the selectors are the reason
            return false;
        }
        return marks.withId(id).equals(messages);
    }

    private boolean mayBeSelected(MessageReference message, String selector) {
        return BaseSelection.ask(loop.source(), marks.connection(), message, selector) != BaseSelection.NOT_SELECTED;
    }
}
