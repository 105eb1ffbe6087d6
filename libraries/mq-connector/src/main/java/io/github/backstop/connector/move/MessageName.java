// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQMessage;
import io.github.backstop.common.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How an operator names a message: {@code ID:} and the MsgId, followed by {@code -} and a qualifier where several
 * messages share that MsgId.
 *
 * @param messageId {@code ID:} and 48 lower-case hexadecimal digits
 * @param qualifier 12 hexadecimal digits derived from the message's token and descriptor; empty for none
 */
public record MessageName(String messageId, String qualifier) {
    private static final String PREFIX = "ID:";
    private static final Pattern SYNTAX = Pattern.compile("ID:(?!0+$)(\\p{XDigit}{48})(?:-(\\p{XDigit}{12}))?");
    private static final int QUALIFIER_BYTES = 6;
    private static final HexFormat HEX = HexFormat.of();

    /** Parses a name; empty if it is malformed, or is MQMI_NONE, which would match any message. */
    public static Optional<MessageName> parse(String text) {
        Matcher parts = SYNTAX.matcher(text == null ? "" : text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new MessageName(PREFIX + parts.group(1).toLowerCase(Locale.ROOT),
                parts.group(2) == null ? "" : parts.group(2).toLowerCase(Locale.ROOT)));
    }

    public static MessageName of(byte[] messageId, String qualifier) {
        return new MessageName(PREFIX + HEX.formatHex(messageId), qualifier);
    }

    /** The descriptor counts too, because a restarted queue manager may give the token to another message. */
    static MessageName of(MQMessage message, byte[] token) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(token);
        digest.update(message.correlationId);
        digest.update((message.getTotalMessageLength() + " " + message.priority + " " + putTime(message))
                .getBytes(StandardCharsets.US_ASCII));
        return of(message.messageId, HEX.formatHex(digest.digest(), 0, QUALIFIER_BYTES));
    }

    static String putTime(MQMessage message) {
        return message.putDateTime == null ? "at an unknown time" : message.putDateTime.toInstant().toString();
    }

    /** Returns the MsgId. */
    public byte[] bytes() {
        return HEX.parseHex(messageId.substring(PREFIX.length()));
    }

    /** Returns the shortest text that tells this name from the others in a list. */
    public String within(List<MessageName> list) {
        return list.stream().filter(other -> other.messageId.equals(messageId)).count() > 1 ? toString() : messageId;
    }

    @Override
    public String toString() {
        return qualifier.isEmpty() ? messageId : messageId + '-' + qualifier;
    }
}
