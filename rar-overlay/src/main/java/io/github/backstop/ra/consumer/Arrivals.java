// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.PooledSession;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Sees each message once when it comes onto the queue, by a put or a rollback, for a port that has a selector and
 * delays messages. That is the only round trip that another consumer's new message costs.
 *
 * <p>A new message that the JMS browser has not shown is another consumer's, or the browser has ended at one that it
 * cannot read. One direct receive, the sweep, tells which for all of them.
 */
final class Arrivals {

    static final int NOT_YET_SEEN = CMQC.MQGMO_UNMARKED_BROWSE_MSG | CMQC.MQGMO_MARK_BROWSE_HANDLE;

    /** Most sweeps are empty transactions. */
    private static final Duration BETWEEN_SWEEPS = Duration.ofSeconds(2);
    private static final int MOST_REMEMBERED = 1000;

    private final DeliveryLoop loop;
    private final DescriptorBrowser browser;
    /** The tokens of new messages that the JMS browser has not shown. */
    private final Set<String> unshown = new HashSet<>();
    private boolean overflowed;
    private boolean caughtUp;
    private long lastSweepNanos;
    private volatile boolean sweepAgain;

    Arrivals(DeliveryLoop loop, DescriptorBrowser browser) {
        this.loop = loop;
        this.browser = browser;
        lastSweepNanos = loop.time().nanos();
    }

    /** Returns the next message that has arrived or returned, or null. */
    MessageReference next(Duration wait) throws MQException {
        MessageReference next = browser.first(NOT_YET_SEEN, wait);
        caughtUp = next == null;
        if (next != null && next.backoutCount() == 0) {
            overflowed |= unshown.size() >= MOST_REMEMBERED;
            if (!overflowed) {
                unshown.add(next.token());
            }
        }
        return next;
    }

    boolean isCaughtUp() {
        return caughtUp;
    }

    void shown(MessageReference message) {
        unshown.remove(message.token());
    }

    void forgetUnshown() {
        unshown.clear();
        overflowed = false;
    }

    /** Returns the sweep if one is due, or null. Ask at the end of a pass of the JMS browser. */
    Fetch dueSweep() {
        long now = loop.time().nanos();
        if (!sweepAgain && ((unshown.isEmpty() && !overflowed) || now - lastSweepNanos < BETWEEN_SWEEPS.toNanos())) {
            return null;
        }
        sweepAgain = false;
        lastSweepNanos = now;
        forgetUnshown();
        return new Sweep();
    }

    /** Only a receive that finds nothing shows that no unreadable message is left. */
    private final class Sweep implements Fetch {
        private boolean foundNothing;

        @Override
        public void run(PooledSession session, Bean bean) throws JMSException {
            Message message = loop.direct().open(session) ? loop.direct().receive(session) : null;
            foundNothing = message == null;
            if (message != null) {
                bean.deliver(message);
            }
        }

        @Override
        public void finished() {
            if (!foundNothing) {
                sweepAgain = true;
            }
        }
    }
}
