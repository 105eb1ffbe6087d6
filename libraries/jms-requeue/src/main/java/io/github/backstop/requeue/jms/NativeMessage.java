// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.platform.ProviderNames;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Reaches what JMS hides of a message of Artemis or ActiveMQ Classic, through their clients' own classes. Those
 * belong to another archive, so they are called by reflection.
 */
final class NativeMessage {
    private static final String ARTEMIS_WRAPPER = "org.apache.activemq.artemis.ra.ActiveMQRAMessage";

    private NativeMessage() { }

    /** Returns the number that an Artemis broker has given the message; empty on other providers. */
    static Optional<Long> brokerNumber(Message message) {
        try {
            return ProviderNames.isOfArtemis(message) ? Optional.of((Long) call(core(message), "getMessageID"))
                    : Optional.empty();
        } catch (ReflectiveOperationException wrapped) {
            return Optional.empty();
        }
    }

    /** Sets a name or a type that these providers deliver, but refuse in JMS's setter. False on other providers. */
    static boolean setProperty(Message message, String name, Object value) throws ReflectiveOperationException {
        boolean artemis = ProviderNames.isOfArtemis(message);
        if (!artemis && !ProviderNames.isOfActiveMq(message)) {
            return false;
        }
        Object target = artemis ? core(message) : message;
        target.getClass().getMethod(artemis ? "putObjectProperty" : "setProperty", String.class, Object.class)
                .invoke(target, name, value);
        return true;
    }

    /**
     * Copies a serialized object, or the body of an Artemis message of no JMS type, as bytes. Deserializing would run
     * the sender's choice of code, and is often what the bean has failed at.
     *
     * @return empty if the message has to be copied through JMS
     */
    static Optional<Message> withSameBytes(Message message, Session session)
            throws JMSException, ReflectiveOperationException {
        // The new message tells whose the session is, even if a pool has wrapped that.
        if (ProviderNames.isOfArtemis(message)) {
            Message copy = session.createMessage();
            return ProviderNames.isOfArtemis(copy) ? Optional.of(copyCore(core(message), copy)) : Optional.empty();
        } else if (message instanceof ObjectMessage && ProviderNames.isOfActiveMq(message)) {
            Message copy = session.createObjectMessage();
            return ProviderNames.isOfActiveMq(copy) ? Optional.of(copyContent(message, copy)) : Optional.empty();
        }
        return Optional.empty();
    }

    private static Message copyCore(Object from, Message copy) throws ReflectiveOperationException {
        Object buffer = call(from, "getBodyBuffer");
        byte[] body = new byte[(Integer) call(from, "getBodySize")];
        call(buffer, "resetReaderIndex");
        set(buffer, "readBytes", byte[].class, body);
        set(core(copy), "setType", byte.class, call(from, "getType"));
        set(core(copy), "writeBodyBufferBytes", byte[].class, body);
        return copy;
    }

    private static Message copyContent(Message from, Message copy) throws ReflectiveOperationException {
        call(from, "storeContent");
        Method content = from.getClass().getMethod("getContent");
        set(copy, "setContent", content.getReturnType(), content.invoke(from));
        set(copy, "setCompressed", boolean.class, call(from, "isCompressed"));
        return copy;
    }

    /** Returns whether the body is in a store outside the broker, which deletes it with the original. */
    static boolean isBlob(Message message) {
        return ProviderNames.isOfActiveMq(message) && message.getClass().getSimpleName().endsWith("BlobMessage");
    }

    private static Object core(Message message) throws ReflectiveOperationException {
        return call(unwrapped(message), "getCoreMessage");
    }

    /** A consumer from the pool of Artemis's adapter wraps each message, and no public method leads inside. */
    private static Object unwrapped(Message message) throws ReflectiveOperationException {
        for (Class<?> type = message.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(ARTEMIS_WRAPPER)) {
                Field inner = type.getDeclaredField("message");
                inner.setAccessible(true);
                return inner.get(message);
            }
        }
        return message;
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }

    private static void set(Object target, String method, Class<?> type, Object value)
            throws ReflectiveOperationException {
        target.getClass().getMethod(method, type).invoke(target, value);
    }
}
