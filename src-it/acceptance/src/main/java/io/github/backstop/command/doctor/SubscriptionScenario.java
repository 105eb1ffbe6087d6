// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.resource.ResourceException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;

/** Resends a moved publication to its durable subscription, whose queue takes a put only with an explicit grant. */
final class SubscriptionScenario {

    private static final String NAME = SuiteSubscriptions.SHARED.subscription;

    private SubscriptionScenario() { }

    /** A publication lacks the correlation id by which the suite knows its other messages. */
    static void removeLeftovers(Scratch scratch) {
        try (Connection connection = scratch.connector().connection(scratch.queueManagerId())) {
            connection.start();
            TopicProbes.removeMoved(scratch, connection.createSession(Session.SESSION_TRANSACTED));
        } catch (JMSException ignored) {
            // the check of the queues follows, and says what is wrong
        }
    }

    static String play(Scratch scratch) throws JMSException, MQException, InterruptedException, ProbeFailure {
        try (Connection connection = SuiteSubscriptions.SHARED.connect(scratch)) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            String queue = SuiteSubscriptions.SHARED.prepare(scratch, session);
            MessageConsumer other = session.createConsumer(TopicProbes.topic(scratch, session));
            try {
                TopicProbes.publish(scratch, session, ScratchMessages.GOOD);
                failAndResend(scratch, queue);
                ProbeFailure.unless(other.receiveNoWait() != null && other.receiveNoWait() == null,
                        "another subscriber did not get the publication exactly once");
            } finally {
                TopicProbes.removeMoved(scratch, session);
            }
        }
        return "a moved publication returned to its durable subscription, and to no other";
    }

    private static void failAndResend(Scratch scratch, String queue)
            throws MQException, InterruptedException, ProbeFailure {
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.putAll(Map.of("destination", scratch.options().topic().orElseThrow(), "destinationType",
                Topic.class.getName(), "subscriptionDurability", "Durable", "subscriptionName", NAME,
                "maximumRetries", "-1", "recoveryRetries", "0"));
        AtomicBoolean fixed = new AtomicBoolean();
        try (StandalonePort server = new StandalonePort(new ScenarioBean(ScratchMessages.GOOD, fixed::get))) {
            ListenerPortMXBean port = server.start(properties);
            await(scratch, port, "was not moved", () -> port.getState().equals("STARTED")
                    && QueueAttributes.read(scratch.manager(), scratch.backout()).depth() > 0
                    && !port.browseMessages("BACKOUT", 1).isEmpty());
            fixed.set(true);
            port.resendMessage("BACKOUT", port.browseMessages("BACKOUT", 1).get(0).getMessageId(), queue, NAME);
            await(scratch, port, "was resent, but not delivered", () -> port.getCommitted() == 1);
        } catch (ResourceException | JMException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void await(Scratch scratch, ListenerPortMXBean port, String otherwise, Scratch.Condition condition)
            throws MQException, InterruptedException, ProbeFailure {
        Scratch.await(scratch.timeout(), () -> !port.getStoppedBy().isEmpty() || condition.holds());
        ProbeFailure.unless(condition.holds(), "the publication " + otherwise + ". " + port.getReason());
    }
}
