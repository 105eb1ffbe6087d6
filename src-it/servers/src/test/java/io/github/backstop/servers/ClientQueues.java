// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueueView;
import io.github.backstop.qmgr.record.Recorder;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/** An embedded queue manager and IBM's client, both outside the server. */
final class ClientQueues implements AutoCloseable {

    private static final long PATIENCE_MILLIS = 60_000;

    private volatile EmbeddedQueueManager queueManager;
    private final MQConnectionFactory factory = new MQConnectionFactory();

    ClientQueues(String name, String mqsc) {
        this(name, EmbeddedQueueManager.named(name).port(0).mqsc(mqsc).start());
    }

    ClientQueues(String name, EmbeddedQueueManager started) {
        queueManager = started;
        try {
            factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
            factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
            factory.setQueueManager(name);
        } catch (JMSException refused) {
            throw new IllegalStateException(refused);
        }
    }

    void signOn(String user, String password) throws JMSException {
        factory.setStringProperty(WMQConstants.USERID, user);
        factory.setStringProperty(WMQConstants.PASSWORD, password);
    }

    /** TCP, on the loopback address. */
    int port() {
        return queueManager.port();
    }

    /** @param start must use the same port and store */
    void restart(Supplier<EmbeddedQueueManager> start) {
        queueManager.close();
        queueManager = start.get();
    }

    Recorder recorder() {
        return queueManager.recorder();
    }

    void mqsc(String commands) {
        queueManager.mqsc(commands);
    }

    /** Returns the queue of the only durable subscription. */
    String subscriptionQueue() {
        return queueManager.queues().stream().map(QueueView::name).filter(name -> name.contains("MANAGED.DURABLE"))
                .findFirst().orElseThrow();
    }

    /** Puts the texts in this order and in one unit of work. */
    void send(String queue, List<String> texts) {
        try (Client client = new Client(factory.createContext(JMSContext.SESSION_TRANSACTED))) {
            JMSContext context = client.context();
            texts.forEach(text -> context.createProducer().send(context.createQueue("queue:///" + queue), text));
            context.commit();
        }
    }

    /** Sends the bytes without an MQRFH2 and labelled as UTF-8, whatever they are. */
    void sendRaw(String queue, String format, byte[] bytes) {
        try (Client client = new Client(factory.createContext())) {
            JMSContext context = client.context();
            context.createProducer().setProperty(WMQConstants.JMS_IBM_FORMAT, format)
                    .send(context.createQueue("queue:///" + queue + "?targetClient=1"), bytes);
        }
    }

    /** Returns each message's data with its headers, as a receiver without JMS reads it. */
    List<String> data(String queue, Charset charset) {
        return queueManager.queue(queue).browse().stream().map(message -> new String(message.data(), charset)).toList();
    }

    void publish(String topic, String text) {
        try (Client client = new Client(factory.createContext())) {
            JMSContext context = client.context();
            context.createProducer().send(context.createTopic("topic://" + topic), text);
        }
    }

    /** A durable subscriber without Backstop rolls its copy back until IBM's client moves it at BOTHRESH. */
    void publishAndFail(String topic, String text) {
        try (Client client = new Client(factory.createContext(JMSContext.SESSION_TRANSACTED))) {
            JMSContext context = client.context();
            JMSConsumer subscriber = context.createSharedDurableConsumer(context.createTopic(topic), "plain");
            publish(topic, text);
            while (subscriber.receiveNoWait() != null) {
                context.rollback();
            }
            context.commit();
        }
    }

    /** Takes the message away, as an operator would who has read it. */
    void take(String queue, String text) {
        try (Client client = new Client(factory.createContext())) {
            JMSContext context = client.context();
            Message taken = context.createConsumer(context.createQueue("queue:///" + queue),
                    "JMSMessageID = '" + id(queue, text) + "'").receive(PATIENCE_MILLIS);
            if (taken == null) {
                throw new IllegalStateException(text + " could not be got from " + queue);
            }
        }
    }

    /** Returns the JMSMessageID of the first message with this text. */
    String id(String queue, String text) {
        return browse(queue, message -> message.getBody(String.class).equals(text) ? message.getJMSMessageID() : "")
                .stream().filter(found -> !found.isEmpty()).findFirst()
                .orElseThrow(() -> new NoSuchElementException(text + " on " + queue));
    }

    /** What can be got, in delivery order. */
    List<String> texts(String queue) {
        return browse(queue, message -> message.getBody(String.class));
    }

    /** Returns each message's text with the user who has sent it, in delivery order. */
    List<String> textsAndUsers(String queue) {
        return browse(queue, message -> message.getBody(String.class) + " by "
                + message.getStringProperty("JMSXUserID").strip());
    }

    /** How often each message has been backed out, in delivery order. */
    List<Integer> backoutCounts(String queue) {
        return browse(queue, message -> message.getIntProperty("JMSXDeliveryCount") - 1);
    }

    /** Those that have been backed out at least this often. */
    List<String> textsBackedOut(String queue, int times) {
        return browse(queue, message -> message.getIntProperty("JMSXDeliveryCount") > times
                ? message.getBody(String.class) : "").stream().filter(text -> !text.isEmpty()).toList();
    }

    /** Handles that get from the queue; 0 = nobody consumes it. */
    int openInputCount(String queue) {
        return queueManager.queue(queue).openInputCount();
    }

    /** Messages in open units of work are counted. */
    int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    private <T> List<T> browse(String queue, Fact<T> fact) {
        try (Client client = new Client(factory.createContext()); QueueBrowser browser = client.context()
                .createBrowser(client.context().createQueue("queue:///" + queue))) {
            List<T> facts = new ArrayList<>();
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements();) {
                facts.add(fact.of((Message) all.nextElement()));
            }
            return facts;
        } catch (JMSException unreadable) {
            throw new JMSRuntimeException(unreadable.getMessage(), unreadable.getErrorCode(), unreadable);
        }
    }

    /** On rare occasions IBM's client 10.0.1.0 fails in its own bookkeeping as it disconnects, after all its work. */
    private record Client(JMSContext context) implements AutoCloseable {
        @Override
        public void close() {
            try {
                context.close();
            } catch (NullPointerException e) {
                if (Arrays.stream(e.getStackTrace())
                        .noneMatch(frame -> frame.getClassName().endsWith(".JmsConnectionKeepAliveThread"))) {
                    throw e;
                }
                System.err.println("IBM's client failed to disconnect: " + e);
            }
        }
    }

    private interface Fact<T> {
        T of(Message message) throws JMSException;
    }

    @Override
    public void close() {
        queueManager.close();
    }
}
