// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.dlq.Letter;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.internal.TextCut;
import io.github.backstop.port.message.MessageContent;
import io.github.backstop.port.message.QueuedMessage;
import io.github.backstop.ra.requeue.PoisonedMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A message of IBM MQ in words.
 *
 * @param total its whole length in bytes, of which {@code message} may have the beginning only
 */
record MessageFacts(PoisonedMessage message, int total) {
    private static final HexFormat SPACED = HexFormat.ofDelimiter(" ");

    static MessageFacts of(MQMessage seen) {
        PoisonedMessage message = PoisonedMessage.of(seen);
        return new MessageFacts(message, Math.max(seen.getTotalMessageLength(), message.data().length));
    }

    QueuedMessage summary(String name, String origin) {
        MQMessage md = message.descriptor();
        return new QueuedMessage(name, md.backoutCount, putTime(md), md.priority,
                md.persistence != CMQC.MQPER_NOT_PERSISTENT, total, message.format(), origin);
    }

    MessageContent content(String name, int longestBody) {
        HeaderWalk walk = HeaderWalk.of(message.format(), message.representation(), message.data());
        int length = total - walk.bodyOffset();
        byte[] beginning = Arrays.copyOfRange(message.data(), walk.bodyOffset(), walk.bodyOffset()
                + Math.min(longestBody, message.data().length - walk.bodyOffset()));
        boolean text = walk.format().equals(Format.STRING.text());
        return new MessageContent(summary(name, ""), fields(),
                text ? text(beginning, walk, beginning.length >= length) : SPACED.formatHex(beginning), text,
                beginning.length >= length);
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        new Letter(message.descriptor(), message.data(),
                MessageCopies.deadLetterHeader(message.descriptor(), message.data())).fields()
                .forEach(field -> fields.merge(field.getKey(), field.getValue(), (first, next) -> first + ", " + next));
        return fields;
    }

    private static String text(byte[] bytes, HeaderWalk walk, boolean whole) {
        try {
            return TextCut.decode(bytes, walk.representation().charsetOf(ByteBuffer.wrap(bytes)), whole);
        } catch (FormatException unknownCodePage) {
            return SPACED.formatHex(Privacy.ofThisServer().body(bytes, StandardCharsets.UTF_8));
        }
    }

    private static String putTime(MQMessage md) {
        return md.putDateTime == null ? "" : md.putDateTime.toInstant().toString();
    }
}
