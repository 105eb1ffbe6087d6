// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.formats.FormatException;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * Reads the same traits from a JMS message and from the bytes on the queue, so that the mover can find the message
 * that a bean saw. JMS exposes no message token, and put times are only accurate to 10 ms.
 */
final class MessageTraits {
    static final String PUT_TIME = "putTime";
    private static final String CORRELATION = "correlationId";
    private static final String TEXT = "text";
    private static final String BYTES = "bytes";
    private static final String PROPERTY = "usr.";
    private static final DateTimeFormatter MQMD_TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmssSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int MQMD_TIME_LENGTH = 16;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private MessageTraits() {
    }

    /** Must run before the bean, which may change the message by clearing or forwarding it. */
    static MessageReference reference(String queueManagerId, String queue, Message message) {
        String id = "";
        int backoutCount = 0;
        Map<String, String> traits = new HashMap<>();
        try {
            id = Objects.requireNonNullElse(message.getJMSMessageID(), "ID:" + "00".repeat(CMQC.MQ_MSG_ID_LENGTH));
            backoutCount = message.getIntProperty("JMSXDeliveryCount") - 1;
            read(message, traits);
        } catch (JMSException | RuntimeException ignored) {
            // a damaged message is identified by what could be read
        }
        return new MessageReference(queueManagerId, queue, id, "", backoutCount, traits);
    }

    private static void read(Message message, Map<String, String> traits) throws JMSException {
        String put = (message.getStringProperty("JMS_IBM_PutDate") + message.getStringProperty("JMS_IBM_PutTime"))
                .strip();
        if (put.length() == MQMD_TIME_LENGTH) {
            traits.put(PUT_TIME, put);
        }
        traits.put(CORRELATION, String.valueOf(message.getJMSCorrelationID()));
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements();) {
            String name = names.nextElement().toString();
            if (!name.startsWith("JMS")) {
                property(traits, name, message.getObjectProperty(name));
            }
        }
        if (message instanceof TextMessage text) {
            traits.put(TEXT, checksum(Objects.requireNonNullElse(text.getText(), "")));
        } else if (message instanceof BytesMessage) {
            traits.put(BYTES, checksum(Objects.requireNonNullElse(message.getBody(byte[].class), new byte[0])));
        }
    }

    /** Content counts only if the whole message was browsed. */
    static MessageReference reference(String queueManagerId, String queue, MQMessage browsed, byte[] token) {
        Map<String, String> traits = new HashMap<>();
        if (browsed.putDateTime != null) {
            traits.put(PUT_TIME, MQMD_TIME.format(browsed.putDateTime.toInstant()));
        }
        PoisonedMessage message = PoisonedMessage.of(browsed);
        if (message.data().length >= browsed.getTotalMessageLength()) {
            JmsView.of(message).ifPresent(view -> read(message, view, traits));
        }
        return new MessageReference(queueManagerId, queue, MessageName.of(browsed.messageId, "").messageId(),
                HexFormat.of().formatHex(token), browsed.backoutCount, traits);
    }

    private static void read(PoisonedMessage message, JmsView view, Map<String, String> traits) {
        traits.put(BYTES, checksum(view.body()));
        try {
            String correlation = new JmsForm(message, view, 0).correlationId();
            if (correlation != null) {
                traits.put(CORRELATION, correlation);
            }
            view.properties().forEach(value -> property(traits, value.name(), value.value()));
            // headerCharset refuses UTF-16, whose byte order the client chooses by rules of its own
            traits.put(TEXT, checksum(new String(view.body(), view.representation().headerCharset())));
        } catch (FormatException ignored) {
            // the other traits still apply
        }
    }

    private static void property(Map<String, String> traits, String name, Object value) {
        traits.put(PROPERTY + name, value instanceof byte[] bytes ? checksum(bytes) : String.valueOf(value));
    }

    /** Skips the characters on which the client's code pages and the JDK's disagree, such as EBCDIC's new line. */
    private static String checksum(String text) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (!Character.isISOControl(character)) {
                hash = (hash ^ character) * FNV_PRIME;
            }
        }
        return Long.toHexString(hash);
    }

    private static String checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return bytes.length + ":" + checksum.getValue();
    }
}
