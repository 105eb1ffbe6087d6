// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.SelectorSupport;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;

/**
 * Finds out whether the queue manager's selectors see a message's id and its current backout count. IBM promises
 * neither, so a port compares a selector with a browse before it relies on them. A selector that is nothing but one id
 * needs no check, because IBM's client turns it into a get by MsgId.
 */
public record SelectorCheck(String port, MqConnections connections, PortQueue queue) {

    public static SelectorCheck of(DeliveryLoop loop) {
        return new SelectorCheck(loop.source().port(), loop.source().connections(), loop.searched().queue());
    }

    /**
     * Returns whether selectors have been seen to fail. Unless they have been tried on such a message, they are now.
     *
     * @param id        of a message that is probably on the queue
     * @param backedOut whether its backout count is above 0
     */
    public boolean findsFault(String id, boolean backedOut) {
        SelectorSupport known = queue.origin().selectors();
        if (known == SelectorSupport.UNTRIED || (known == SelectorSupport.WORKS_FOR_NEW && backedOut)) {
            try {
                tryOn(id);
            } catch (JMSException | MQException e) { // the next call tries again
                AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text());
            }
        }
        return isFaulty();
    }

    /** Returns whether selectors have been seen to fail, without trying them. */
    public boolean isFaulty() {
        return queue.origin().selectors() == SelectorSupport.FAULTY;
    }

    /** Returns whether selectors have been seen to find a message by its id and a further condition. */
    public boolean matchesIds() {
        SelectorSupport known = queue.origin().selectors();
        return known == SelectorSupport.WORKS || known == SelectorSupport.WORKS_FOR_NEW;
    }

    /** The queue manager has refused a selector that the port has written. */
    public void refused(String selector) {
        faulty("refuses the selector " + selector);
    }

    private void tryOn(String id) throws JMSException, MQException {
        MessageReference message = DescriptorBrowser.borrow(port, connections, queue, browser -> {
            MessageReference named = browser.firstWithId(id);
            return named != null ? named : browser.search(null, CMQC.MQGMO_NONE, any -> true);
        });
        if (message == null || (message.backoutCount() > 0
                && queue.origin().rule(connections).isPoison(message.backoutCount()))) {
            return; // a JMS browser would move a message at BOTHRESH
        }
        String selector = JmsLookup.selector(message.messageId(), JmsLookup.NO_MESSAGE.replace("=", "<>") + " AND "
                + JmsLookup.BACKOUT_COUNT + " = " + message.backoutCount());
        try {
            if (shows(selector)) {
                queue.origin().foundSelectors(message.backoutCount() > 0 ? SelectorSupport.WORKS
                        : SelectorSupport.WORKS_FOR_NEW);
            } else if (isUntouched(message) && shows(JmsLookup.selector(message.messageId(), null))
                    && !shows(selector) && isUntouched(message)) { // so it was readable, and nobody had got it
                faulty("does not find a message on the queue with the selector " + selector);
            }
        } catch (JMSException e) {
            if (!JmsLookup.isRefusal(e)) {
                throw e;
            }
            refused(selector);
        }
    }

    private boolean isUntouched(MessageReference message) throws MQException {
        return message.equals(DescriptorBrowser.borrow(port, connections, queue,
                browser -> browser.firstWithId(message.messageId())));
    }

    private boolean shows(String selector) throws JMSException {
        return queue.origin().side(connections).browse(
                session -> new JmsLookup(session, queue.queue()).shows(1, selector));
    }

    private void faulty(String how) {
        if (!isFaulty()) {
            queue.origin().foundSelectors(SelectorSupport.FAULTY);
            InboundLog.FAULTY_SELECTORS.log(port, how);
        }
    }
}
