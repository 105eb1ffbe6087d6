// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import jakarta.jms.JMSException;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * One session promises the order of the queue, and a direct receive would pass a message that was backed out. So that
 * session receives directly only after a look has found none, and until its next rollback.
 * Used by one thread at a time.
 */
final class QueueOrder {

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
    /** A look reads the whole queue, and may take a tenth of the session's time. */
    private static final int PAUSE_PER_LOOK = 10;
    /** A look uses another connection, which may be silent while the port's own works. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final DeliveryLoop loop;
    private volatile long clearAt = -1; // the loop's number of backouts
    private volatile long nextLookNanos;
    private volatile Future<Void> looking = CompletableFuture.completedFuture(null);

    QueueOrder(DeliveryLoop loop) {
        this.loop = loop;
        nextLookNanos = loop.time().nanos();
    }

    /** Returns whether a direct receive keeps the port's promise, and looks at the queue if that is due. */
    boolean allowsDirectReceive() {
        long backouts = loop.backouts();
        if (loop.settings().maximumSessions() > 1 || loop.mode().delaysMessages() || clearAt == backouts) {
            return true;
        }
        OptionalInt threshold = loop.units().threshold();
        if (threshold.isEmpty() || !looking.isDone() || loop.time().nanos() - nextLookNanos < 0) {
            return false;
        }
        try {
            FutureTask<Void> look = new FutureTask<>(() -> look(threshold.getAsInt(), backouts), null);
            OwnThreads.start("order", loop.source().port(), look);
            looking = look;
            return loop.time().completes(look, PATIENCE) && clearAt == backouts;
        } catch (ExecutionException | OutOfMemoryError e) {
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A late result is still safe: a redelivery that the session hid from it has committed, or counts as a backout. */
    private void look(int threshold, long backouts) {
        long start = loop.time().nanos();
        Duration pause = SHORTEST_PAUSE;
        try {
            if (!hasRedeliveries(threshold)) {
                clearAt = backouts;
            }
        } catch (JMSException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            pause = PAUSE_AFTER_FAILURE;
        }
        long end = loop.time().nanos();
        nextLookNanos = end + Math.max(pause.toNanos(), (end - start) * PAUSE_PER_LOOK);
    }

    /**
     * Leaves out messages at the threshold, which the browser would move. It needs another connection, because
     * closing it would wait for the port's connection consumer.
     */
    private boolean hasRedeliveries(int threshold) throws JMSException {
        String count = JmsLookup.BACKOUT_COUNT;
        String backedOut = count + " > 0" + (threshold > 0 ? " AND " + count + " < " + threshold : "");
        MessageSource source = loop.source();
        return source.connections().side(MqConnections.queueManagerId(loop.connection())).browse(session -> {
            try (QueueBrowser browser = session.createBrowser(source.queue().queue(),
                    JmsLookup.both(backedOut, source.selector()))) {
                return browser.getEnumeration().hasMoreElements();
            }
        });
    }
}
