// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.MqDestinations;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.DestinationUri;
import io.github.backstop.ra.config.SubscriptionSettings;
import io.github.backstop.ra.inbound.LastSubscription;
import io.github.backstop.ra.inbound.PortDestination;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.inbound.PortTopic;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.Reading;
import io.github.backstop.ra.requeue.SourceQueue;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.Map;
import java.util.Objects;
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
            Topic topic = MqDestinations.with(MqConnections.topic(subscription.get().topic()), properties);
            origin.readAs(Reading.of(topic, config.connection()));
            return new PortTopic(withoutReadAhead(topic), subscription.get(), origin,
                    lastSubscription(origin.port(), config, subscription.get(), (MQTopic) topic));
        }
        Queue queue =
                MqDestinations.with(MqConnections.queue(DestinationUri.forPort(config.destinationUri())), properties);
        origin.readAs(Reading.of(queue, config.connection()));
        return new PortQueue(config.destination(), withoutReadAhead(queue), origin);
    }

    /** Without retryFor, a host's listener gets the outcome that it would have without a port. */
    private static Optional<LastSubscription> lastSubscription(String port, ActivationConfig config,
            SubscriptionSettings subscription, MQTopic topic) {
        if (!subscription.durable()
                || (config.isHosted() && !PortMode.requested(config.portSettings(Map.of())).isTimed())) {
            return Optional.empty();
        }
        return Optional.of(new LastSubscription(port, PortNames.directory(config), new LastSubscription.Wanted(
                config.connection().clientId(), subscription.name(), topic.getBaseTopicName(),
                Objects.requireNonNullElse(config.selector(), ""))));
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
