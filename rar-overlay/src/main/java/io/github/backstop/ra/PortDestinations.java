// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.MqDestinations;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.DestinationUri;
import io.github.backstop.ra.config.SubscriptionSettings;
import io.github.backstop.ra.inbound.BacklogGuard;
import io.github.backstop.ra.inbound.LastSubscription;
import io.github.backstop.ra.inbound.PortDestination;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.inbound.PortTopic;
import io.github.backstop.ra.inbound.WantedSubscription;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.Reading;
import io.github.backstop.ra.requeue.SourceQueue;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.util.Map;
import java.util.Optional;

/** Creates the destination that a port consumes from, with the properties that affect receiving. */
final class PortDestinations {
    private PortDestinations() { }

    static SourceQueue origin(String port, ActivationConfig config) {
        String queueManager = new MqConnections(config.connection()).queueManager();
        return config.subscription().map(subscription -> new SourceQueue(port, queueManager, subscription))
                .orElseGet(() -> new SourceQueue(port, queueManager, config.destination()));
    }

    static PortDestination of(ActivationConfig config, SourceQueue origin) throws JMSException {
        Map<String, String> properties = config.destinationProperties();
        Optional<SubscriptionSettings> subscription = config.subscription();
        if (subscription.isPresent()) {
            MQTopic topic = MqDestinations.with((MQTopic) MqConnections.topic(subscription.get().topic()), properties);
            setWildcardFormat(topic, config);
            origin.readAs(Reading.of(topic, config.connection()));
            return new PortTopic(withoutReadAhead(topic), subscription.get(), origin,
                    guard(origin.port(), config, subscription.get(), topic));
        }
        Queue queue =
                MqDestinations.with(MqConnections.queue(DestinationUri.forPort(config.destinationUri())), properties);
        origin.readAs(Reading.of(queue, config.connection()));
        return new PortQueue(config.destination(), withoutReadAhead(queue), origin);
    }

    /** IBM's client gives a factory's format only to the topics that a session creates. */
    private static void setWildcardFormat(MQTopic topic, ActivationConfig config) throws JMSException {
        if (SubscriptionTerms.inheritsCharacterWildcards(topic.getBaseTopicName(),
                config.connection().options().get("wildcardFormat"))) {
            topic.setWildcardFormat(WMQConstants.WMQ_WILDCARD_CHAR_ONLY);
        }
    }

    private static Optional<BacklogGuard> guard(String port, ActivationConfig config,
            SubscriptionSettings subscription, MQTopic topic) throws JMSException {
        if (!subscription.durable()) {
            return Optional.empty();
        }
        SubscriptionTerms terms = BacklogGuard.terms(topic, config.selector());
        WantedSubscription wanted = new WantedSubscription(config.connection().clientId(), subscription.name(),
                subscription.shared() || hasOption(config, "cloneSupport", "ENABLED"), terms, config.isHosted());
        LastSubscription last = new LastSubscription(port, PortNames.directory(config), wanted);
        return Optional.of(new BacklogGuard(port, wanted, last));
    }

    private static boolean hasOption(ActivationConfig config, String name, String value) {
        return value.equalsIgnoreCase(config.connection().options().get(name));
    }

    /**
     * By default the client's close waits until it has delivered what it holds. After a session's socket has broken,
     * that wait may never end. Without read-ahead the client holds only references, so nothing is discarded.
     */
    private static <D extends Destination> D withoutReadAhead(D destination) throws JMSException {
        MQDestination ibm = (MQDestination) destination;
        ibm.setReadAheadAllowed(WMQConstants.WMQ_READ_AHEAD_ALLOWED_DISABLED);
        ibm.setReadAheadClosePolicy(WMQConstants.WMQ_READ_AHEAD_DELIVERCURRENT);
        return destination;
    }
}
