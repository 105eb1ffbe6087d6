// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQTopic;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException.Kind;
import io.github.backstop.ra.inbound.BacklogGuard;
import io.github.backstop.ra.inbound.WantedSubscription;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.JMSException;
import java.util.Map;

/** Asks the queue manager of IBM's adapter about the adapter's durable subscription. */
public final class AdapterSubscription {

    private AdapterSubscription() { }

    /**
     * Returns if the queue manager has answered that subscribing deletes no publication.
     *
     * @param connection     the adapter's properties
     * @param adapterRetries whether the adapter would start without a connection, and subscribe later
     * @throws InvalidPropertyException if subscribing would delete publications that wait
     * @throws NoOwnConnectionException if there is no answer; UNREACHABLE if the port must wait for one
     */
    public static void requireNoLoss(Map<String, String> connection, WantedSubscription wanted, boolean adapterRetries)
            throws NoOwnConnectionException {
        MqConnections connections = new MqConnections(OwnConnection.settings(connection));
        try {
            String topic = wanted.terms().topic();
            SubscriptionTerms terms = new SubscriptionTerms(
                    topic.isEmpty() ? "" : ((MQTopic) MqConnections.topic(topic)).getBaseTopicName(),
                    wanted.terms().selector(), wanted.terms().wildcardFormat());
            String clientId = connection.getOrDefault(ConnectionProperties.CLIENT_ID.name(), wanted.clientId());
            BacklogGuard.requireAnswer(
                    new WantedSubscription(clientId, wanted.name(), wanted.shared(), terms), connections);
        } catch (JMSException | MQException e) {
            // Only the adapter's failure tells an outage from settings that the port cannot copy.
            MqFailure failure = MqFailure.of(e);
            boolean waits = failure.isChannelFull() || (failure.isPassing() && adapterRetries);
            throw new NoOwnConnectionException(waits ? Kind.UNREACHABLE : Kind.REFUSED,
                    MqFailure.advised(e).whole(), e);
        }
    }
}
