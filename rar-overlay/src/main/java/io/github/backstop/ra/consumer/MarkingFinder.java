// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.requeue.MoveOutcome;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Marks messages that no cooperating consumer has marked, and decides whether each is delivered, waits or is moved. A
 * mark ends with MARKINT, with a rollback, or when the handle closes; the message is then found again.
 *
 * <p>It looks only while it holds a free session. A message marked earlier would overtake one that is rolled back.
 */
final class MarkingFinder implements Finder {

    static final int MARK = CMQC.MQGMO_UNMARKED_BROWSE_MSG | CMQC.MQGMO_MARK_BROWSE_CO_OP;

    /** Of one browse, so a stop may take this long to close the handle. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);
    /** Before a message that could not be delivered or moved is looked at again. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final DeliveryLoop loop;
    private final QueueAccess access;
    private final RedeliveryTimes times;
    private final Supplier<Optional<List<String>>> selectors;
    private final Set<MarkedMessage> inFlight = ConcurrentHashMap.newKeySet();
    private DescriptorBrowser browser;
    private SelectingBrowser selecting; // null without a selector

    MarkingFinder(DeliveryLoop loop, QueueAccess access, RedeliveryTimes times,
                  Supplier<Optional<List<String>>> selectors) {
        this.loop = loop;
        this.access = access;
        this.times = times;
        this.selectors = selectors;
    }

    @Override
    public void start() throws JMSException, MQException {
        // Input only so that monitors and triggering see a consumer (IPPROCS).
        browser = DescriptorBrowser.open(loop, CMQC.MQOO_CO_OP | (access.exclusive() ? 0 : CMQC.MQOO_INPUT_SHARED));
        try {
            loop.source().queue().origin().ask(browser.connection());
            new ClientsThreshold(loop.source(), loop.settings()).check(browser.connection());
            selecting = loop.source().selector() == null ? null : new SelectingBrowser(loop, browser, selectors);
        } catch (JMSException | MQException | RuntimeException e) {
            browser.close();
            throw e;
        }
        loop.repeat(this::look, browser::close);
    }

    private void look() throws JMSException, MQException {
        PooledSession session = loop.takeSession();
        MessageReference message = null;
        try {
            message = next();
        } finally {
            if (message == null) {
                loop.giveBack(session);
            }
        }
        if (message != null) {
            MarkedMessage marked = new MarkedMessage(message, condition(message));
            inFlight.add(marked);
            loop.dispatch(session, marked);
        }
    }

    /** Returns a message to deliver now, or null. */
    private MessageReference next() throws JMSException, MQException {
        MessageReference due = times.due();
        MessageReference found = due == null ? mark(times.untilDue(LONGEST_WAIT)) : browser.find(due, CMQC.MQGMO_NONE);
        if (found == null) {
            return null;
        }
        if (inFlight.stream().anyMatch(marked -> !marked.asked && marked.message.equals(found))) {
            times.hold(found, PAUSE); // its mark ended before its session got it
            return null;
        }
        if (loop.requeue().holdsBack(found)) {
            if (loop.isAdmitting() && loop.requeue().moveHeldBack(found) != MoveOutcome.MOVED) {
                times.hold(found, PAUSE);
            }
            return null;
        }
        return found.equals(due) || !times.holds(found) ? found : null;
    }

    private MessageReference mark(Duration wait) throws JMSException, MQException {
        return selecting == null ? browser.first(MARK, wait) : selecting.mark(wait);
    }

    /**
     * JMS gets the first message with an id. Where another with the same id may have to wait, the delivery count tells
     * them apart. It is left out otherwise, because a queue manager finds a bare id in an index.
     */
    private String condition(MessageReference message) {
        String selector = loop.source().selector();
        boolean shared = !loop.settings().redeliveryDelay().isZero() && (times.hasId(message.messageId())
                || inFlight.stream().anyMatch(marked -> marked.message.messageId().equals(message.messageId())));
        return shared ? JmsLookup.both("JMSXDeliveryCount = " + message.deliveryCount(), selector) : selector;
    }

    private final class MarkedMessage implements Fetch {

        private final MessageReference message;
        private final String condition;
        private volatile boolean asked;

        MarkedMessage(MessageReference message, String condition) {
            this.message = message;
            this.condition = condition;
        }

        @Override
        public void run(PooledSession session, Bean bean) throws JMSException {
            Optional.ofNullable(ContextLoader.callAsAdapter(() -> get(session))).ifPresent(bean::deliver);
        }

        private Message get(PooledSession session) throws JMSException {
            try (MessageConsumer consumer = session.jms().createConsumer(loop.source().queue().queue(),
                    JmsLookup.selector(message.messageId(), condition))) {
                return consumer.receiveNoWait();
            } finally {
                asked = true;
            }
        }

        @Override
        public Optional<String> messageId() {
            return Optional.of(message.messageId());
        }

        @Override
        public void finished(boolean wentBack) {
            if (!asked) {
                times.hold(message, PAUSE); // it is still marked
            }
            inFlight.remove(this);
            if (wentBack && selecting != null) {
                selecting.restart();
            }
        }
    }
}
