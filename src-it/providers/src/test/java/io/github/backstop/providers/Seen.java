// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import io.github.backstop.platform.ProviderNames;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * All that a bean can read of a message, apart from its id, timestamp and delivery count.
 *
 * @param body       its length and checksum
 * @param properties the type and value of each
 */
record Seen(String label, String type, String body, List<Object> headers, Map<String, String> properties) {
    static final String NULL = "null";
    /** These describe one delivery, or how the client has transported the body. */
    private static final Set<String> OF_THE_DELIVERY = Set.of("JMSXDeliveryCount", "JMSXGroupFirstForConsumer",
            "_AMQ_LARGE_SIZE", "_AMQ_LARGE_COMPRESSED");

    static Seen of(Message message) throws JMSException {
        Map<String, String> properties = new TreeMap<>();
        for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
            Object value = message.getObjectProperty((String) name);
            properties.put((String) name, (value == null ? "" : value.getClass().getSimpleName()) + ":" + text(value));
        }
        properties.keySet().removeAll(OF_THE_DELIVERY);
        return new Seen(message.getStringProperty(Sample.LABEL), message.getClass().getSimpleName(), body(message),
                Arrays.asList(message.getJMSCorrelationID(), text(message.getJMSCorrelationIDAsBytes()),
                        message.getJMSType(), text(message.getJMSReplyTo()), message.getJMSPriority(),
                        message.getJMSDeliveryMode(), message.getJMSExpiration() > 0), properties);
    }

    /** Returns what must be seen of a copy, once the properties that tell of its move are left out. */
    Seen withAside(Set<String> names) {
        Map<String, String> renamed = new TreeMap<>(properties);
        names.forEach(name -> renamed.put("backstop_original_" + name.replaceFirst("^_", ""), renamed.remove(name)));
        return new Seen(label, type, body, headers, renamed);
    }

    Seen withoutOrigin() {
        Map<String, String> own = new TreeMap<>(properties);
        own.keySet().removeIf(name -> name.startsWith("backstop_") && !name.startsWith("backstop_original_"));
        return new Seen(label, type, body, headers, own);
    }

    private static String body(Message message) throws JMSException {
        if (message instanceof BytesMessage bytes) {
            byte[] all = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(all);
            return digest(all);
        } else if (message instanceof MapMessage map) {
            Map<Object, String> values = new TreeMap<>();
            for (Object name : Collections.list((Enumeration<?>) map.getMapNames())) {
                values.put(name, text(map.getObject((String) name)));
            }
            return digest(values);
        } else if (message instanceof StreamMessage stream) {
            return digest(elements(stream));
        } else if (message instanceof TextMessage words) {
            return digest(words.getText());
        } else if (message instanceof ObjectMessage object) {
            return digest(object.getObject());
        }
        byte[] core = new byte[ProviderNames.isOfArtemis(message) ? Artemis.core(message).getBodySize() : 0];
        if (core.length > 0) {
            Artemis.core(message).getBodyBuffer().readBytes(core);
        }
        return digest(core);
    }

    private static String elements(StreamMessage stream) throws JMSException {
        StringBuilder elements = new StringBuilder();
        try {
            while (true) {
                elements.append(text(stream.readObject()));
            }
        } catch (MessageEOFException end) {
            return elements.toString();
        }
    }

    private static String text(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
    }

    static String digest(Object body) {
        if (body == null) {
            return NULL;
        }
        byte[] bytes = body instanceof byte[] given ? given : Sample.utf8(body.toString());
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return bytes.length + " bytes, CRC " + checksum.getValue();
    }
}
