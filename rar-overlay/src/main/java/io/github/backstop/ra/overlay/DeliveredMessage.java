// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.IbmDeliveryCount;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** What a port changes in the message that its bean gets, and reads from it after a failure. No method fails. */
record DeliveredMessage(String port, Message message) {

    private static final int MAX_LENGTH = 4 << 20;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** A bean may look for duplicates only in a redelivery, which a put-back hides. */
    void markRedelivered() {
        try {
            message.setJMSRedelivered(true);
        } catch (JMSException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, e);
        }
    }

    /** A bean that gives up at its third delivery must see a third, although a put-back has reset the count. */
    void showCount(int count) {
        try {
            IbmDeliveryCount.set(message, count);
        } catch (ReflectiveOperationException | RuntimeException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, e);
        }
    }

    /** Returns an empty string for a body that is no text, or is too long to examine. Deserializes nothing. */
    String text() {
        try {
            if (message instanceof BytesMessage bytes) {
                return text(bytes);
            }
            String text = message instanceof TextMessage plain ? plain.getText() : null;
            return text == null || text.length() > MAX_LENGTH ? "" : text;
        } catch (JMSException | RuntimeException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, e);
            return "";
        }
    }

    /** Accepts only UTF-8, because in other encodings a part of a character can look like a quote or a brace. */
    private static String text(BytesMessage message) throws JMSException {
        message.reset();
        if (message.getBodyLength() > MAX_LENGTH) {
            return "";
        }
        byte[] bytes = new byte[(int) message.getBodyLength()];
        message.readBytes(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean endOfInput = false; // a body can be cut off within a character
        if (StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, endOfInput).isError()) {
            return "";
        }
        String text = decoded.flip().toString();
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
