// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.ExpiryWatch;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Shows an {@link ExpiryWatch} the lifetimes of the messages on a queue. It has a thread and a connection of its own,
 * because a port that waits has closed its consumer. Marks let it read each descriptor once, and again after a
 * rollback, wherever on the queue a message appears.
 */
public final class ExpiryBrowser {

    private static final int REVIEW_MILLIS = 250;
    private static final int URGENT_REVIEW_MILLIS = 50;
    private static final int RECONNECT_MILLIS = 1000;
    /** A handle that reads ahead refuses changed get options (2457). */
    private static final int OPEN = CMQC.MQOO_BROWSE | CMQC.MQOO_NO_READ_AHEAD | CMQC.MQOO_FAIL_IF_QUIESCING;
    private static final int GET = CMQC.MQGMO_UNMARKED_BROWSE_MSG | CMQC.MQGMO_MARK_BROWSE_HANDLE
            | CMQC.MQGMO_ACCEPT_TRUNCATED_MSG | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2 | CMQC.MQGMO_FAIL_IF_QUIESCING;

    private final ExpiryWatch watch;
    private final SourceQueue source;
    private int waitMillis = REVIEW_MILLIS;

    private ExpiryBrowser(ExpiryWatch watch, SourceQueue source) {
        this.watch = watch;
        this.source = source;
    }

    /** Starts one if the port needs it. It ends with the port's wait. */
    public static void startIfNeeded(Activation activation, MqConnections connections, SourceQueue source) {
        activation.watchExpiry(source.queueManagerId() + "/" + source.name()).ifPresent(watch ->
                OwnThreads.start("expiry", source.port(), () -> new ExpiryBrowser(watch, source).run(connections)));
    }

    private void run(MqConnections connections) {
        try (watch) {
            while (watch.isNeeded() && connectAndBrowse(connections)) {
                Thread.sleep(RECONNECT_MILLIS);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether another try may succeed. */
    private boolean connectAndBrowse(MqConnections connections) {
        try {
            MQQueueManager connection = source.connect(connections.withoutClientId());
            try {
                browse(connection.accessQueue(source.name(), OPEN));
            } finally {
                connection.disconnect();
            }
        } catch (MQException e) {
            MqFailure failure = MqFailure.of(e);
            AdapterMessage.PROVIDER_ERROR.debug(source.port(), failure.text());
            // On a full channel, another try would take the place that the port needs for its next attempt.
            if (failure.isPassing() && !failure.isChannelFull()) {
                return true;
            }
            if (watch.isNeeded()) {
                watch.failed(failure.text());
            }
        }
        return false;
    }

    private void browse(MQQueue queue) throws MQException {
        boolean inPass = false;
        long reviewed = System.nanoTime();
        while (watch.isNeeded()) {
            // Each search from the head passes all marked messages, so the cursor goes on for as long as it can.
            inPass = showNext(queue, inPass ? CMQC.MQGMO_BROWSE_NEXT : CMQC.MQGMO_BROWSE_FIRST | CMQC.MQGMO_WAIT);
            if (!inPass || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - reviewed) >= REVIEW_MILLIS) {
                waitMillis = watch.review() ? URGENT_REVIEW_MILLIS : REVIEW_MILLIS;
                reviewed = System.nanoTime();
            }
        }
    }

    /** Returns false if there is no further message. */
    private boolean showNext(MQQueue queue, int position) throws MQException {
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = GET | position;
        options.matchOptions = CMQC.MQMO_NONE;
        options.waitInterval = waitMillis;
        MQMessage message = new MQMessage();
        try {
            queue.get(message, options, 0);
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_NO_MSG_AVAILABLE) {
                return false;
            } else if (e.getCompCode() != CMQC.MQCC_WARNING) {
                throw e;
            }
        }
        HexFormat hex = HexFormat.of();
        Lifetimes.left(message).ifPresent(left -> watch.seen("ID:" + hex.formatHex(message.messageId),
                hex.formatHex(options.msgToken), message.backoutCount, left));
        return true;
    }
}
