// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import io.github.backstop.port.status.SubscriptionQueues;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;

/** Tries what IBM's documents leave open about the queue of an unshared durable subscription. */
final class ManagedQueueScenarios {

    private interface Step {
        String run(Session session, MessageConsumer subscriber, String queue)
                throws JMSException, MQException, IOException, ProbeFailure;
    }

    private ManagedQueueScenarios() { }

    static String name(Scratch scratch) throws JMSException, MQException, IOException, ProbeFailure {
        return subscribed(scratch, (session, subscriber, queue) -> {
            TopicProbes.publish(scratch, session, ScratchMessages.GOOD);
            ProbeFailure.unless(SubscriptionQueues.isManaged(queue)
                    && QueueAttributes.read(scratch.manager(), queue).depth() == 1,
                    "IBM's client names " + queue + ", which is not the managed queue with the publication");
            return "IBM's client names the queue on which the publications wait";
        });
    }

    static String put(Scratch scratch) throws JMSException, MQException, IOException, ProbeFailure {
        return subscribed(scratch, (session, subscriber, queue) -> {
            scratch.messages().put(queue, ScratchMessages.GOOD);
            Message received = subscriber.receive(scratch.timeout().toMillis());
            session.commit();
            ProbeFailure.unless(received != null, "the subscriber did not get a message with another CorrelId");
            return "the subscriber gets a message that was put by name, with another CorrelId";
        });
    }

    static String get(Scratch scratch) throws JMSException, MQException, IOException, ProbeFailure {
        return subscribed(scratch, (session, subscriber, queue) -> {
            TopicProbes.publish(scratch, session, ScratchMessages.GOOD);
            try (MessageConsumer second = session.createConsumer(session.createQueue(queue))) {
                Message received = second.receive(scratch.timeout().toMillis());
                session.commit();
                ProbeFailure.unless(received != null, "a second handle did not get the publication");
            }
            return "a second handle gets a publication by the queue's name, as retryFor needs";
        });
    }

    private static String subscribed(Scratch scratch, Step step)
            throws JMSException, MQException, IOException, ProbeFailure {
        try (Connection connection = SuiteSubscriptions.UNSHARED.connect(scratch)) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            SuiteSubscriptions.UNSHARED.prepare(scratch, session);
            try (MessageConsumer subscriber = SuiteSubscriptions.UNSHARED.open(scratch, session)) {
                return step.run(session, subscriber, TopicProbes.queueOf(subscriber));
            }
        }
    }
}
