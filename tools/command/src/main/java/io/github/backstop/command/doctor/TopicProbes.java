// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.jms.JmsPropertyContext;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.SubscriptionInquiry;
import io.github.backstop.connector.SubscriptionInquiry.Answer;
import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.resource.ResourceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.management.JMException;

/** Tries what a port on a topic relies on: the subscription's queue, its threshold, and counts that outlast a stop. */
final class TopicProbes {
    /** The client id and the subscription's name. They never change, so a run removes what an earlier one left. */
    private static final String NAME = "backstop-doctor";
    /** A subscription replaces the correlation id, by which doctor knows its other messages. */
    private static final String OWN = "backstop_doctor";

    private TopicProbes() { }

    static String move(Scratch scratch) throws JMSException, MQException, InterruptedException, ProbeFailure {
        try (Connection connection = scratch.connector().connection(scratch.queueManagerId())) {
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            int threshold = threshold(scratch,
                    SubscriptionInquiry.ofNonDurable(scratch.manager(), topic(scratch, session).getBaseTopicName()));
            ScenarioBean bean = new ScenarioBean(ScratchMessages.GOOD);
            String reason = deliver(scratch, session, bean, threshold);
            List<String> moved = removeMoved(scratch, session);
            ProbeFailure.unless(moved.equals(List.of(ScratchMessages.POISON))
                    && bean.failedDeliveries().equals(IntStream.rangeClosed(1, threshold).boxed().toList()),
                    "the failed deliveries had the counts " + bean.failedDeliveries() + ", and " + scratch.backout()
                            + " got " + moved + ". " + reason);
            return "after " + threshold + " XA rollbacks the model queue's BOTHRESH moved the publication";
        }
    }

    /** Returns the port's reason, if it has stopped. */
    private static String deliver(Scratch scratch, Session session, ScenarioBean bean, int threshold)
            throws JMSException, MQException, InterruptedException {
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.putAll(Map.of("destination", scratch.options().topic().orElseThrow(), "destinationType",
                Topic.class.getName(), "maximumRetries", String.valueOf(threshold + 1), "recoveryRetries", "0"));
        try (StandalonePort server = new StandalonePort(bean)) {
            ListenerPortMXBean port = server.start(properties);
            Scratch.await(scratch.timeout(), () -> port.getState().equals("STARTED") || !port.getStoppedBy().isEmpty());
            publish(scratch, session, ScratchMessages.POISON);
            publish(scratch, session, ScratchMessages.GOOD);
            Scratch.await(scratch.timeout(), () -> port.getCommitted() > 0 || !port.getStoppedBy().isEmpty());
            return port.getReason();
        } catch (ResourceException | JMException failure) {
            return failure.toString();
        }
    }

    static String durable(Scratch scratch) throws JMSException, MQException, ProbeFailure {
        try (Connection connection = scratch.connector().connection(scratch.queueManagerId())) {
            connection.setClientID(NAME);
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            Topic topic = topic(scratch, session);
            session.createDurableConsumer(topic, NAME).close();
            session.unsubscribe(NAME);
            session.createDurableConsumer(topic, NAME).close();
            try {
                requireThreshold(scratch, NAME, NAME);
                publish(scratch, session, ScratchMessages.POISON);
                List<Integer> counts = List.of(resumeAndFail(scratch, session), resumeAndFail(scratch, session));
                ProbeFailure.unless(counts.equals(List.of(1, 2)), "resumed twice, the subscription gave the delivery "
                        + "counts " + counts + ", where 0 is no publication");
            } finally {
                session.unsubscribe(NAME);
                removeMoved(scratch, session);
            }
        }
        return "a publication waits for a durable subscription, and keeps its count when that is closed";
    }

    private static int resumeAndFail(Scratch scratch, Session session) throws JMSException {
        try (MessageConsumer subscriber = session.createDurableConsumer(topic(scratch, session), NAME)) {
            Message message = subscriber.receive(scratch.timeout().toMillis());
            session.rollback();
            return message == null ? 0 : message.getIntProperty("JMSXDeliveryCount");
        }
    }

    /** Returns a durable subscription that nobody has open. See {@link #threshold}. */
    static Answer requireThreshold(Scratch scratch, String clientId, String name) throws MQException, ProbeFailure {
        Optional<Answer> found = SubscriptionInquiry.ofDurable(scratch.manager(), clientId, name);
        ProbeFailure.unless(found.isPresent(), "the subscription does not have the name by which a port asks for it");
        threshold(scratch, found.orElseThrow());
        return found.orElseThrow();
    }

    /** Nothing is published before this has passed: another backout queue might be one that people watch. */
    private static int threshold(Scratch scratch, Answer queue) throws ProbeFailure {
        int threshold = queue.backoutThreshold();
        ProbeFailure.unless(queue.backoutQueue().equals(scratch.backout()) && threshold >= 2
                && threshold <= ScratchQueues.MAX_THRESHOLD, "the subscription's queue has BOTHRESH(" + threshold
                + ") BOQNAME(" + queue.backoutQueue() + "), but the topic's model queues must give it BOTHRESH 2 to "
                + ScratchQueues.MAX_THRESHOLD + " and BOQNAME " + scratch.backout());
        return threshold;
    }

    static String queueOf(MessageConsumer subscriber) throws JMSException, ProbeFailure {
        String name = ((JmsPropertyContext) subscriber).getStringProperty(WMQConstants.XMSC_SUBSCRIBER_Q_NAME);
        ProbeFailure.unless(name != null && !name.isBlank(), "IBM's client does not name the subscription's queue");
        return name.strip();
    }

    static MQTopic topic(Scratch scratch, Session session) throws JMSException {
        return (MQTopic) session.createTopic(scratch.options().topic().orElseThrow());
    }

    static void publish(Scratch scratch, Session session, String body) throws JMSException {
        try (MessageProducer publisher = session.createProducer(topic(scratch, session))) {
            Message message = session.createTextMessage(body);
            message.setBooleanProperty(OWN, true);
            publisher.setTimeToLive(ScratchMessages.EXPIRY * 100L);
            publisher.send(message);
            session.commit();
        }
    }

    static List<String> removeMoved(Scratch scratch, Session session) throws JMSException {
        List<String> bodies = new ArrayList<>();
        try (MessageConsumer own = session.createConsumer(session.createQueue(scratch.backout()), OWN + " = TRUE")) {
            for (Message message = own.receiveNoWait(); message != null; message = own.receiveNoWait()) {
                bodies.add(message.getBody(String.class));
            }
            session.commit();
        }
        return bodies;
    }
}
