// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Notices a connection consumer that a full heap has ended. IBM's client allocates a message's whole length when it
 * only browses its header. If that fails, the connection's receiving thread dies and nothing is reported.
 *
 * <p>The JVM clears soft references before it throws OutOfMemoryError, so a cleared one says when to look. The consumer
 * is taken for dead if a message then stays on the queue while every session is free.
 */
final class SilentConsumerCheck {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int MOST_BROWSED = 64;
    /** With a selector, a waiting message may be another consumer's, so only one that can explain the error counts. */
    private static final int LARGE = 1 << 20;

    private final DeliveryLoop loop;
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile SoftReference<Object> sentinel = new SoftReference<>(new Object());
    private volatile boolean dead;

    private SilentConsumerCheck(DeliveryLoop loop) {
        this.loop = loop;
    }

    static void start(DeliveryLoop loop) {
        new ConsumerWatch(loop, new SilentConsumerCheck(loop)::isDead, HeapShortage.NEW_CONNECTION).start();
    }

    private boolean isDead() {
        if (!dead && sentinel.get() == null && looking.compareAndSet(false, true)) {
            boolean started = false;
            try {
                OwnThreads.start("check", loop.source().port(), this::look);
                started = true;
            } finally {
                if (!started) {
                    looking.set(false);
                }
            }
        }
        return dead;
    }

    /** If it fails, the sentinel stays cleared and the next check looks again. */
    private void look() {
        try {
            SoftReference<Object> next = new SoftReference<>(new Object());
            if (isIdleBesideAMessage()) {
                loop.heap().lostSocket();
                dead = true;
            }
            sentinel = next;
        } catch (MQException e) { // a queue that cannot be browsed has a report of its own
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            sentinel = new SoftReference<>(new Object());
        } catch (OutOfMemoryError stillShort) {
            sentinel.clear();
        } finally {
            looking.set(false);
        }
    }

    private boolean isIdleBesideAMessage() throws MQException {
        loop.pause(PATIENCE);
        if (!loop.isOpen() || !loop.isIdle()) {
            return false;
        }
        try (DescriptorBrowser browser = DescriptorBrowser.open(loop, 0)) {
            Optional<MessageReference> waiting = browser.starts(MOST_BROWSED, 0).stream()
                    .filter(start -> loop.source().selector() == null || start.length() >= LARGE)
                    .map(DescriptorBrowser.Start::message).findFirst();
            if (waiting.isEmpty()) {
                return false;
            }
            loop.pause(PATIENCE);
            return loop.isIdle() && waiting.get().equals(browser.find(waiting.get(), CMQC.MQGMO_NONE));
        }
    }
}
