// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A message to send. Its property {@code label} names it.
 *
 * @param body     as {@link Seen#body} must give it
 * @param setAside its properties that would make the broker drop or delay a copy
 */
record Sample(String label, String body, Set<String> setAside, Sender sender) {
    static final String LABEL = "label";

    interface Sender {
        void send(Broker broker, ConnectionFactory factory, String queue) throws Exception;
    }

    interface Maker {
        Message make(Session session, MessageProducer producer) throws JMSException;
    }

    interface Change {
        void apply(Message message) throws JMSException;
    }

    static Sample jms(String label, String body, Maker maker) {
        return new Sample(label, body, Set.of(), (broker, factory, queue) -> {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageProducer producer = session.createProducer(session.createQueue(queue));
                Message message = maker.make(session, producer);
                message.setStringProperty(LABEL, label);
                producer.send(message);
                session.commit();
            }
        });
    }

    static Sample text(String label) {
        return text(label, message -> { });
    }

    static Sample text(String label, Change change) {
        return jms(label, Seen.digest(utf8("about " + label)), (session, producer) -> {
            Message message = session.createTextMessage("about " + label);
            change.apply(message);
            return message;
        });
    }

    static Sample withoutId(String label) {
        return jms(label, Seen.digest(utf8("a twin")), (session, producer) -> {
            producer.setDisableMessageID(true);
            producer.setDisableMessageTimestamp(true);
            return session.createTextMessage("a twin");
        });
    }

    static Sample bytes(String label, byte[] body) {
        return bytes(label, body, Message.DEFAULT_PRIORITY);
    }

    static Sample bytes(String label, byte[] body, int priority) {
        return jms(label, Seen.digest(body), (session, producer) -> {
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(body);
            producer.setPriority(priority);
            return message;
        });
    }

    static Sample object(String label, String value) {
        return jms(label, Seen.digest(utf8(value)), (session, producer) -> session.createObjectMessage(value));
    }

    Sample settingAside(String property) {
        return new Sample(label, body, Set.of(property), sender);
    }

    Sample through(Supplier<ConnectionFactory> other) {
        return new Sample(label, body, setAside, (broker, factory, queue) -> sender.send(broker, other.get(), queue));
    }

    void sendTo(Broker broker, String queue) throws Exception {
        sender.send(broker, broker.factory(), queue);
    }

    @Override
    public String toString() {
        return label;
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static byte[] noise(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
