// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.ra.check.PortCheck;
import io.github.backstop.ra.check.SubscriptionFindings;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.delegate.ibm.IbmRoute;
import io.github.backstop.ra.delegate.ibm.OwnConnection;
import io.github.backstop.ra.group.GroupPort;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.requeue.Surroundings;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What an explanation has to know of a bean and of what it gets messages from.
 *
 * @param origin null behind a wrapped adapter
 */
record PortSurroundings(MessageEndpointFactory factory, ActivationConfig config, String port,
                        Optional<IbmRoute> ibm, SourceQueue origin) {

    /** By the names of {@link SituationProperties}. Asks the queue manager, if the port has a connection to it. */
    Map<String, String> of(PortSettings settings) {
        Map<String, String> known = new LinkedHashMap<>();
        if (config.delegate().isEmpty()) {
            known.putAll(Surroundings.of(connections(), port, origin, settings));
        }
        own(settings).ifPresent(own ->
                known.putAll(Surroundings.of(new MqConnections(own.settings()), port, own.origin(), settings)));
        return withBean(known, settings);
    }

    /** A port with its own connection behind IBM's adapter moves messages as any port on IBM MQ does. */
    private Optional<OwnConnection> own(PortSettings settings) {
        // the rules for such a port would refuse deadLetterQueue
        return ibm.filter(any -> settings.deadLetterQueue().isBlank()).flatMap(route -> route.connection(settings));
    }

    /** Returns the connection whose branches Backstop guards; empty if a wrapped adapter alone has them. */
    Optional<ConnectionSettings> connection(PortSettings settings) {
        if (config.delegate().isEmpty()) {
            return Optional.of(config.connection());
        }
        return ibm.flatMap(route -> route.connection(settings)).map(own -> own.settings());
    }

    /** Asks each queue manager that the port reads. */
    List<PortCheck.Answer> answers(PortSettings settings, Optional<GroupPort> group) {
        if (config.delegate().isPresent()) {
            return List.of(new PortCheck.Answer("", of(settings), Sentence.of("")));
        } else if (group.isEmpty()) {
            return List.of(answer("", connections(), settings));
        }
        try {
            return group.get().answeringMembers().stream()
                    .map(member -> answer(member.name(), member.connections(), settings)).toList();
        } catch (MessageRefusedException noneAnswers) {
            return List.of(new PortCheck.Answer("", withBean(Map.of(), settings), noneAnswers.sentence()));
        }
    }

    private PortCheck.Answer answer(String member, MqConnections connections, PortSettings settings) {
        AtomicReference<Sentence> failure = new AtomicReference<>(Sentence.of(""));
        Map<String, String> known = Surroundings.of(connections, origin, settings, failure::set);
        if (config.subscription().isPresent() && known.containsKey(SituationProperties.DEADQ.name())) {
            // The queue manager has answered, and a subscriber delivers without access to its queue.
            return new PortCheck.Answer(member, withBean(known, settings), Sentence.of(""),
                    SubscriptionFindings.of("port " + port, connections, origin.subscriptionQueues()));
        }
        return new PortCheck.Answer(member, withBean(known, settings), failure.get());
    }

    private MqConnections connections() {
        MqConnections any = new MqConnections(config.connection());
        return config.subscription().isPresent() ? any.member(origin.queueManagerId()) : any;
    }

    private Map<String, String> withBean(Map<String, String> ofQueues, PortSettings settings) {
        Map<String, String> known = new LinkedHashMap<>(ofQueues);
        put(known, SituationProperties.WRAPPED, config.delegate().isPresent() && own(settings).isEmpty());
        put(known, SituationProperties.NON_ASF_TIMEOUT,
                config.nonAsfTimeout().map(timeout -> (int) timeout.toMillis()).orElse(0));
        put(known, SituationProperties.NON_ASF_ROLLBACK_ENABLED, config.nonAsfRollbackEnabled());
        transacted().ifPresent(value -> put(known, SituationProperties.TRANSACTED, value));
        return known;
    }

    /** Empty for a bean without onMessage, which the server is going to report. */
    Optional<Boolean> transacted() {
        try {
            return Optional.of(factory.isDeliveryTransacted(GatedEndpoint.ON_MESSAGE));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }

    private static void put(Map<String, String> known, PropertyDefinition<?> property, Object value) {
        known.put(property.name(), String.valueOf(value));
    }
}
