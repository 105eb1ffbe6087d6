// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.formats.internal.TextCut;
import io.github.backstop.platform.ProviderNames;
import io.github.backstop.port.failure.DeliveryLedger;
import io.github.backstop.port.message.MessageContent;
import io.github.backstop.port.message.QueuedMessage;
import io.github.backstop.requeue.jms.DestinationName;
import io.github.backstop.requeue.jms.JmsTraits;
import io.github.backstop.requeue.jms.Origin;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.time.Instant;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A message of Jakarta Messaging in words.
 *
 * @param ledger of the port
 */
record JmsFacts(DeliveryLedger ledger) {

    /**
     * Describes as much as can be read, so that a damaged message costs only its own row.
     *
     * @param message null if the client cannot decode it
     * @param row     its place in the list, which names it if nothing else does
     */
    MessageContent content(Message message, int row, int longestBody) {
        MessageContent known = unreadable(JmsTraits.NO_ID + ":row-" + row);
        try {
            if (message != null) {
                String id = JmsTraits.idOf(message);
                known = id.equals(JmsTraits.NO_ID) ? known : unreadable(id);
                known = new MessageContent(summary(message, known.message().messageId()), headers(message), "",
                        !(message instanceof BytesMessage), false);
                known = withBody(known, message, longestBody);
            }
        } catch (JMSException | RuntimeException damaged) {
            // it is not whole, so no search counts it as searched
        }
        return known;
    }

    private static MessageContent unreadable(String name) {
        return new MessageContent(new QueuedMessage(name, 0, "", Message.DEFAULT_PRIORITY, true, -1, "unreadable", ""),
                Map.of(), "", true, false);
    }

    private QueuedMessage summary(Message message, String name) throws JMSException {
        return new QueuedMessage(name, failures(message), putTime(message), message.getJMSPriority(),
                message.getJMSDeliveryMode() != DeliveryMode.NON_PERSISTENT, -1, kind(message),
                text(message.getStringProperty(Origin.QUEUE)));
    }

    /** What nobody is to run is not read: an object's class may do anything. */
    private static MessageContent withBody(MessageContent content, Message message, int longestBody)
            throws JMSException {
        if (message instanceof BytesMessage bytes) {
            byte[] start = new byte[(int) Math.min(longestBody, bytes.getBodyLength())];
            if (start.length > 0) {
                bytes.readBytes(start);
            }
            return content.withBody(HexFormat.ofDelimiter(" ").formatHex(start), bytes.getBodyLength() <= longestBody);
        } else if (!(message instanceof TextMessage || message instanceof MapMessage)) {
            return content;
        }
        String body = message instanceof TextMessage words ? text(words.getText()) : entries((MapMessage) message);
        return content.withBody(TextCut.start(body, longestBody), body.length() <= longestBody);
    }

    /** Bytes are left out, because a search would match their digits. */
    private static String entries(MapMessage map) throws JMSException {
        Map<Object, String> values = new TreeMap<>();
        for (Object name : Collections.list((Enumeration<?>) map.getMapNames())) {
            Object value = map.getObject((String) name);
            values.put(name, value instanceof byte[] ? "[…]" : text(value));
        }
        return values.toString();
    }

    private static Map<String, String> headers(Message message) throws JMSException {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("JMSMessageID", text(message.getJMSMessageID()));
        headers.put("JMSTimestamp", putTime(message));
        headers.put("JMSCorrelationID", correlationId(message));
        headers.put("JMSReplyTo", DestinationName.of(message.getJMSReplyTo()));
        headers.put("JMSType", text(message.getJMSType()));
        headers.put("JMSPriority", String.valueOf(message.getJMSPriority()));
        headers.put("JMSExpiration", message.getJMSExpiration() == 0 ? "never"
                : Instant.ofEpochMilli(message.getJMSExpiration()).toString());
        for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
            headers.put((String) name,
                    Privacy.ofThisServer().property((String) name, text(message.getObjectProperty((String) name))));
        }
        return headers;
    }

    /** Artemis gives null as the text of a binary id. */
    private static String correlationId(Message message) throws JMSException {
        String id = message.getJMSCorrelationID();
        return text(id == null && ProviderNames.isOfArtemis(message) ? message.getJMSCorrelationIDAsBytes() : id);
    }

    /** Deliveries in vain, as far as the port has seen them or the provider tells. */
    int failures(Message message) throws JMSException {
        return Math.max(0, ledger.deliveryCount(JmsTraits.idOf(message), deliveries(message)) - 1);
    }

    private static int deliveries(Message message) {
        try {
            return message.propertyExists("JMSXDeliveryCount") ? message.getIntProperty("JMSXDeliveryCount") : 1;
        } catch (JMSException | NumberFormatException e) {
            return 1;
        }
    }

    private static String putTime(Message message) throws JMSException {
        return message.getJMSTimestamp() == 0 ? "" : Instant.ofEpochMilli(message.getJMSTimestamp()).toString();
    }

    private static String kind(Message message) {
        return message instanceof TextMessage ? "text" : message instanceof BytesMessage ? "bytes"
                : message instanceof MapMessage ? "map" : message instanceof StreamMessage ? "stream"
                : message instanceof ObjectMessage ? "object" : "no body";
    }

    private static String text(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : Objects.toString(value, "");
    }
}
