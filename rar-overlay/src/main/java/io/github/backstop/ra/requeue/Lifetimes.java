// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Reads how long messages have left, from their descriptors. JMSExpiration does not show a queue's CAPEXPRY. */
public final class Lifetimes {

    private static final int MOST = 10;

    private Lifetimes() { }

    /** Empty if the message never expires. The descriptor counts in tenths of a second. */
    static Optional<Duration> left(MQMessage message) {
        return message.expiry == CMQC.MQEI_UNLIMITED ? Optional.empty()
                : Optional.of(Duration.ofMillis(100L * message.expiry));
    }

    /** Returns when a message expires that has just been read. */
    public static Optional<Instant> expiry(MQMessage message) {
        return left(message).map(left -> Instant.now().plus(left).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns those of the first messages that expire, by id. It only serves a warning, so it fails quietly. */
    static Map<String, Duration> read(String port, SourceQueue queue, MoverConnection connection) {
        try {
            return connection.call(manager -> browse(manager, queue));
        } catch (MQException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text());
            return Map.of();
        }
    }

    private static Map<String, Duration> browse(MQQueueManager manager, SourceQueue queue) throws MQException {
        Map<String, Duration> lifetimes = new HashMap<>();
        try (QueueCursor cursor = QueueCursor.open(manager, queue.name(), QueueCursor.BROWSE)) {
            for (int i = 0; i < MOST; i++) {
                MQMessage message = cursor.next(null, 0, 0).orElse(null);
                if (message == null) {
                    break;
                }
                left(message).ifPresent(left ->
                        lifetimes.putIfAbsent("ID:" + HexFormat.of().formatHex(message.messageId), left));
            }
        }
        return lifetimes;
    }
}
