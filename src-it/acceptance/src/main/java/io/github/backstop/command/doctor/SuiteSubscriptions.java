// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.AuthorityProbe;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.connector.authority.Resource;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The suite's two durable subscriptions. A grant can name their queues only once they exist, so they stay until a run
 * has been allowed to use them. Their names never change, so a run takes over what an earlier one left.
 */
enum SuiteSubscriptions {
    UNSHARED("backstop-acceptance-queue", "backstop-acceptance-queue"),
    SHARED("", "backstop-acceptance");

    final String clientId;
    final String subscription;

    SuiteSubscriptions(String clientId, String subscription) {
        this.clientId = clientId;
        this.subscription = subscription;
    }

    /** Creates those that are missing, and returns the grants for the queues that the user may not even inquire. */
    static List<String> missingGrants(Scratch scratch, Grantee grantee) throws JMSException, MQException, ProbeFailure {
        Set<Authority> needed = Feature.SUBSCRIPTION_ACTIONS.on(Resource.DURABLE_QUEUE);
        List<String> grants = new ArrayList<>();
        for (SuiteSubscriptions one : values()) {
            try (Connection connection = one.connect(scratch)) {
                String queue = one.prepare(scratch, connection.createSession(Session.SESSION_TRANSACTED));
                if (!new AuthorityProbe(scratch.manager(), Resource.DURABLE_QUEUE, queue)
                        .missing(Set.of(Authority.INQ)).isEmpty()) {
                    grants.add(grantee.grant(Resource.DURABLE_QUEUE, queue, needed));
                }
            }
        }
        return grants;
    }

    static void removeAll(Scratch scratch) throws JMSException {
        for (SuiteSubscriptions one : values()) {
            try (Connection connection = one.connect(scratch)) {
                connection.createSession().unsubscribe(one.subscription);
            }
        }
    }

    Connection connect(Scratch scratch) throws JMSException {
        Connection connection = scratch.connector().connection(scratch.queueManagerId());
        try {
            if (this == UNSHARED) {
                connection.setClientID(clientId);
            }
            connection.start();
        } catch (JMSException e) {
            connection.close();
            throw e;
        }
        return connection;
    }

    MessageConsumer open(Scratch scratch, Session session) throws JMSException {
        Topic topic = TopicProbes.topic(scratch, session);
        return this == UNSHARED ? session.createDurableConsumer(topic, subscription)
                : session.createSharedDurableConsumer(topic, subscription);
    }

    /** Removes the publications of earlier scenarios, checks the model queue's values, and returns the queue. */
    String prepare(Scratch scratch, Session session) throws JMSException, MQException, ProbeFailure {
        try (MessageConsumer subscriber = open(scratch, session)) {
            while (subscriber.receiveNoWait() != null) {
                session.commit();
            }
            session.commit(); // the client may have moved one that had reached BOTHRESH
        }
        TopicProbes.removeMoved(scratch, session);
        return TopicProbes.requireThreshold(scratch, clientId, subscription).queue();
    }
}
