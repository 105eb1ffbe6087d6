// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQTopic;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.inbound.BacklogGuard;
import io.github.backstop.ra.inbound.LastSubscription;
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
     * @param connection the adapter's properties
     * @throws InvalidPropertyException if subscribing would delete publications that wait
     * @throws NoOwnConnectionException if there is no answer
     */
    public static void requireNoLoss(String port, Map<String, String> connection, WantedSubscription wanted,
                                     LastSubscription last) throws NoOwnConnectionException {
        MqConnections connections = new MqConnections(OwnConnection.settings(connection));
        try {
            String topic = wanted.terms().topic();
            SubscriptionTerms terms = new SubscriptionTerms(
                    topic.isEmpty() ? "" : ((MQTopic) MqConnections.topic(topic)).getBaseTopicName(),
                    wanted.terms().selector(), wanted.terms().wildcardFormat());
            new BacklogGuard(port, new WantedSubscription(wanted.clientId(), wanted.name(), wanted.shared(), terms),
                    last).isConfirmed(connections);
        } catch (JMSException | MQException e) {
            throw new NoOwnConnectionException(MqFailure.advised(e).whole());
        }
    }
}
