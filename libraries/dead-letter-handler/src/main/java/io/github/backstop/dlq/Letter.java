// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQMessage;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.dlq.rules.DeadLetter;
import io.github.backstop.formats.DeadLetterHeader;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message as it was got or browsed from a dead-letter queue.
 *
 * @param descriptor its MQMD
 * @param data       from the MQDLH on, if it has one; of a browsed message perhaps the beginning only
 * @param header     empty if it does not begin with an MQDLH
 */
public record Letter(MQMessage descriptor, byte[] data, Optional<DeadLetterHeader> header) {
    private static final HexFormat HEX = HexFormat.of();

    public static Letter of(MQMessage got) {
        byte[] data = MessageCopies.data(got);
        return new Letter(got, data, MessageCopies.deadLetterHeader(got, data));
    }

    /** {@code ID:} and 48 hexadecimal digits. */
    public String messageId() {
        return "ID:" + HEX.formatHex(descriptor.messageId);
    }

    /** Returns the names and values of its descriptor and header fields, in reading order. */
    public List<Map.Entry<String, String>> fields() {
        return MessageDump.fields(this);
    }

    /** The same for the same message each time it is seen. */
    String key() {
        return HEX.formatHex(descriptor.messageId) + HEX.formatHex(descriptor.correlationId)
                + header.map(one -> one.putDate() + one.putTime() + one.reason() + one.destinationQueue()).orElse("");
    }

    /** What rules see of it; only for one with a header. */
    public DeadLetter facts() {
        DeadLetterHeader dead = header.orElseThrow();
        return new DeadLetter(dead.reason(), dead.destinationQueue(), dead.destinationQueueManager(), dead.format(),
                descriptor.messageType, descriptor.feedback, descriptor.persistence, descriptor.putApplicationType,
                text(descriptor.putApplicationName), text(descriptor.applicationIdData), text(descriptor.userId),
                text(descriptor.replyToQueueName), text(descriptor.replyToQueueManagerName));
    }

    private static String text(String field) {
        return field == null ? "" : field.stripTrailing();
    }
}
