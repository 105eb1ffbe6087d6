// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.KeepAliveRace;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Names unreadable messages that IBM's client moved at BOTHRESH before the port could identify them. It only serves the
 * log, so it gives up on a deep backout queue or one that it may not browse. Thread safe.
 */
final class BackoutQueueSearch {
    private static final int MAX_DEPTH = 1000;
    private static final int NEWEST = 32;
    private static final Duration TICK = Duration.ofMillis(250);
    private static final int LAST_PAUSE_TICKS = 512;
    private static final int MAX_CAUSES = 8;

    private final DeliveryLoop loop;
    private final AtomicReference<PortQueue> requested = new AtomicReference<>();
    // guarded by this
    private final Set<String> causes = new LinkedHashSet<>();
    private boolean running;
    private List<MessageName> examined = List.of(); // used by the one running search

    BackoutQueueSearch(DeliveryLoop loop) {
        this.loop = loop;
    }

    /** A browser does not say why it cannot read a message, so the log gives the last causes that the port saw. */
    synchronized void noteCause(String cause) {
        causes.remove(cause);
        causes.add(cause);
        if (causes.size() > MAX_CAUSES) {
            causes.remove(causes.iterator().next());
        }
    }

    private synchronized String causes() {
        return String.join(" | ", causes);
    }

    /** Looks repeatedly in the background: a move inside a blocking receive commits only when that receive ends. */
    synchronized void start(PortQueue source) {
        requested.set(source);
        if (!running) {
            OwnThreads.start("identify", loop.source().port(), this::run);
            running = true;
        }
    }

    private synchronized PortQueue nextRequest() {
        PortQueue source = requested.getAndSet(null);
        running = source != null;
        return source;
    }

    private void run() {
        for (PortQueue source = nextRequest(); source != null; source = nextRequest()) {
            try {
                search(source);
            } catch (JMSException | MQException | RuntimeException e) {
                AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            }
        }
    }

    /** Goes on after a find, because more messages of a burst may follow. A new request starts it again. */
    private void search(PortQueue source) throws JMSException, MQException {
        for (int ticks = 1; ticks <= LAST_PAUSE_TICKS && loop.isOpen(); ticks *= 2) {
            List<String> ids = newlyUnreadable(source);
            if (!ids.isEmpty()) {
                InboundLog.UNREADABLE_FOUND.log(loop.source().port(), String.join(", ", ids), causes());
            }
            for (int tick = 0; tick < ticks && loop.isOpen(); tick++) {
                loop.pause(TICK);
                if (requested.get() != null) {
                    return;
                }
            }
        }
    }

    /** Returns the ids of the newest messages that JMS cannot browse, each only once. */
    private List<String> newlyUnreadable(PortQueue source) throws JMSException, MQException {
        MQQueueManager manager = source.origin().connect(loop.source().connections());
        try (Connection connection = UnreadableSearch.connect(loop)) {
            RequeueRule rule = QueueInquiry.rule(manager, source.name());
            String queue = rule.backoutQueue();
            if (queue.isEmpty() || rule.threshold() == 0) {
                return List.of();
            }
            connection.start();
            JmsLookup lookup = new JmsLookup(KeepAliveRace.retry(connection::createSession),
                    MqConnections.queue(queue));
            List<MessageName> newest = newest(manager, queue);
            List<String> ids = new ArrayList<>();
            for (MessageName name : newest) {
                if (!examined.contains(name) && !lookup.shows(1, name.messageId(), null)) {
                    ids.add(name.messageId());
                }
            }
            examined = newest;
            return List.copyOf(ids);
        } finally {
            manager.disconnect();
        }
    }

    private static List<MessageName> newest(MQQueueManager manager, String queue) throws MQException {
        try (QueueCursor cursor = QueueCursor.open(manager, queue, CMQC.MQOO_INQUIRE)) {
            List<MessageName> names = new ArrayList<>();
            boolean shallow = cursor.depth() <= MAX_DEPTH;
            while (shallow && names.size() < MAX_DEPTH && cursor.next(null, 0, 0).isPresent()) {
                names.add(cursor.currentName());
            }
            return names.subList(Math.max(0, names.size() - NEWEST), names.size());
        }
    }
}
