// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.ProviderNames;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.Serializable;
import java.lang.reflect.InvocationTargetException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a message like another one: kind, body, properties and the headers that a sender sets. A copy, as providers
 * change the message that is sent, and this one is still to be acknowledged.
 *
 * @param subject for logs: what moves the message
 * @param objects reads what object messages hold
 */
public record MessageCopy(String subject, ObjectReader objects) {
    private static final int CHUNK = 64 * 1024;
    /** The message must stay where it is, because a copy would lack a part of it. No other queue can help. */
    public static final class NotWholeException extends JMSException {
        private static final long serialVersionUID = 1L;

        private final String lack;

        NotWholeException(String lack, Throwable cause) {
            super(explain(lack, Sentence.of(cause.toString())).whole());
            this.lack = lack;
            initCause(cause);
        }

        /** Returns its message, with these words for the cause, whose own text may quote the message. */
        public Sentence withCause(Sentence cause) {
            return explain(lack, cause);
        }

        private static Sentence explain(String lack, Sentence cause) {
            return cause.between(lack, ". Let the bean process the message, or move it with the provider's own tools");
        }
    }

    /** Where the classes are known. */
    @FunctionalInterface
    public interface ObjectReader {
        Serializable read(ObjectMessage message) throws JMSException;
    }

    /** @throws NotWholeException if a part cannot be read or written */
    Message of(Message message, Session session, Set<String> leftOut) throws JMSException {
        String part = "its body";
        try {
            Message copy = body(message, session);
            part = "a header";
            copyCorrelationId(message, copy);
            copy.setJMSReplyTo(message.getJMSReplyTo());
            copy.setJMSType(message.getJMSType());
            for (Object name : all(message.getPropertyNames())) {
                part = "the property " + name;
                if (!leftOut.contains(name)) {
                    copyProperty((String) name, message, copy);
                }
            }
            return copy;
        } catch (jakarta.jms.IllegalStateException closedSession) {
            throw new RequeueConnection.NotConnectedException(closedSession);
        } catch (JMSException | ReflectiveOperationException | RuntimeException e) {
            throw new NotWholeException("a copy would lack " + part + ": ",
                    e instanceof InvocationTargetException ? e.getCause() : e);
        }
    }

    /** Artemis gives null as the text of a binary id. */
    private static void copyCorrelationId(Message message, Message copy) throws JMSException {
        String text = message.getJMSCorrelationID();
        byte[] bytes = text == null && ProviderNames.isOfArtemis(message) ? message.getJMSCorrelationIDAsBytes() : null;
        if (bytes == null) {
            copy.setJMSCorrelationID(text);
        } else {
            copy.setJMSCorrelationIDAsBytes(bytes);
        }
    }

    private void copyProperty(String name, Message message, Message copy)
            throws JMSException, ReflectiveOperationException {
        Optional<String> target = CopiedProperties.nameIn(copy, name);
        if (target.isEmpty()) {
            return;
        }
        Object value = message.getObjectProperty(name);
        try {
            copy.setObjectProperty(target.get(), value);
        } catch (JMSException | RuntimeException refusal) {
            if (NativeMessage.setProperty(copy, target.get(), value)) {
                return;
            } else if (!name.startsWith("JMS")) {
                throw refusal;
            }
            // JMS reserves such names for providers, and this one lets no sender set it.
            RequeueMessage.PROPERTY_NOT_COPIED.log(subject, name, JmsTraits.idOf(message), refusal);
        }
    }

    private Message body(Message message, Session session) throws JMSException, ReflectiveOperationException {
        if (message instanceof TextMessage text) {
            return session.createTextMessage(text.getText());
        } else if (message instanceof BytesMessage bytes) {
            return copyBytes(bytes, session.createBytesMessage());
        } else if (message instanceof MapMessage map) {
            return copyMap(map, session.createMapMessage());
        } else if (message instanceof StreamMessage stream) {
            return copyStream(stream, session.createStreamMessage());
        } else if (NativeMessage.isBlob(message)) {
            throw new JMSException("a BlobMessage only refers to it");
        }
        Optional<Message> same = NativeMessage.withSameBytes(message, session);
        if (same.isPresent()) {
            return same.get();
        }
        return message instanceof ObjectMessage object ? session.createObjectMessage(objects.read(object))
                : session.createMessage();
    }

    private static Message copyBytes(BytesMessage from, BytesMessage to) throws JMSException {
        from.reset();
        to.writeBytes(new byte[0]); // Artemis sends four zeros if nothing was written
        byte[] chunk = new byte[CHUNK];
        for (int length = from.readBytes(chunk); length > 0; length = from.readBytes(chunk)) {
            to.writeBytes(chunk, 0, length);
        }
        from.reset();
        return to;
    }

    private static Message copyMap(MapMessage from, MapMessage to) throws JMSException {
        for (Object name : all(from.getMapNames())) {
            to.setObject((String) name, from.getObject((String) name));
        }
        return to;
    }

    private static Message copyStream(StreamMessage from, StreamMessage to) throws JMSException {
        from.reset();
        try {
            while (true) {
                to.writeObject(from.readObject());
            }
        } catch (MessageEOFException e) {
            from.reset();
            return to;
        }
    }

    private static List<?> all(Enumeration<?> enumeration) {
        return Collections.list(enumeration);
    }
}
