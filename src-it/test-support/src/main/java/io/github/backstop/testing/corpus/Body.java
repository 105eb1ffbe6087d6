// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.stream.Collectors;

/** How each type of JMS message holds a document, as IBM's page "JMS message body" describes it. */
public enum Body {
    TEXT("jms_text"), BYTES("jms_bytes"), MAP("jms_map"), STREAM("jms_stream"), OBJECT("jms_object");

    final String domain;

    Body(String domain) {
        this.domain = domain;
    }

    /** Returns whether its format is MQSTR, which IBM's client may convert. */
    boolean isText() {
        return this != BYTES && this != OBJECT;
    }

    byte[] write(String document, Charset charset) {
        return switch (this) {
            case TEXT, BYTES -> document.getBytes(charset);
            case MAP -> ("<map><elt name=\"order\">" + escape(document) + "</elt></map>").getBytes(charset);
            case STREAM -> ("<stream><elt>" + escape(document) + "</elt></stream>").getBytes(charset);
            case OBJECT -> serialize(document);
        };
    }

    /** Reads the document as a bean would. */
    public static String read(Message message) throws JMSException {
        if (message instanceof BytesMessage bytes) {
            return new String(bytes.getBody(byte[].class),
                    Charset.forName(message.getStringProperty("JMS_IBM_Character_Set")));
        } else if (message instanceof MapMessage map) {
            return map.getString("order");
        } else if (message instanceof StreamMessage stream) {
            return stream.readString();
        }
        return message.getBody(String.class);
    }

    /** As IBM's client, which cannot read a header that has an emoji in any other form. */
    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("'", "&apos;").codePoints()
                .mapToObj(point -> Character.isBmpCodePoint(point) ? Character.toString(point)
                        : "&#x" + Integer.toHexString(point) + ";").collect(Collectors.joining());
    }

    private static byte[] serialize(String document) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(document);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
