// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.explain.SituationProperties.Subscription;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.PutBacksDenied;
import io.github.backstop.port.rules.QueueThreshold;
import io.github.backstop.port.state.StoppedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a deployed port with those settings contributes to a {@link Situation}. */
public record PortValues(ListenerPort port, PortSettings settings) {

    private static final Set<SettingSource> DERIVED = Set.of(SettingSource.DEFAULT, SettingSource.PROFILE);

    /** With the settings in force. */
    public PortValues(ListenerPort port) {
        this(port, port.snapshot().settings());
    }

    /** With the saved settings. Empty if they are invalid, or nothing is known of them. */
    public static Optional<PortValues> saved(ListenerPort port) {
        boolean refused = port.state().stoppedBy() == StoppedBy.CONFIGURATION;
        try {
            return new SettingsChange(port).read().map(saved -> new PortValues(port, saved))
                    .or(() -> refused ? Optional.empty() : Optional.of(new PortValues(port)));
        } catch (InvalidPropertyException invalid) {
            return Optional.empty();
        }
    }

    /** With the settings that the next failure will meet, which for a stopped port are the saved ones. */
    public static Optional<PortValues> next(ListenerPort port) {
        return port.state().stoppedBy() == null ? Optional.of(new PortValues(port)) : saved(port);
    }

    public Situation situation(Map<String, String> surroundings) {
        return Situation.of(with(surroundings, Map.of()), facts(surroundings));
    }

    /** Returns the facts among what the queue manager has said. */
    public List<Fact> found(Map<String, String> surroundings) {
        return Situation.of(with(surroundings, Map.of()), DestinationFacts.NONE).decision().facts().learnt();
    }

    /** Returns the port's facts, brought up to date. A running group keeps those of its other members. */
    public DestinationFacts facts(Map<String, String> surroundings) {
        DestinationFacts known = new SettingsChange(port).facts();
        if (surroundings.containsKey(SituationProperties.INPUT_QUEUE_REASON.name())) {
            known = known.without(PutBacksDenied.class);
        }
        List<Fact> found = found(surroundings);
        boolean keeps = found.isEmpty() || (readsAllMembers() && port.state().stoppedBy() == null);
        return (keeps ? known : known.without(QueueThreshold.class)).with(found);
    }

    /**
     * @param surroundings what is known of the bean and its queues
     * @param typed        values that replace the port's
     */
    public Map<String, String> with(Map<String, String> surroundings, Map<String, String> typed) {
        Map<String, String> known = new LinkedHashMap<>();
        // Defaults are not passed on, because other values, such as retryFor, may change them.
        settings.inForce().stream().filter(setting -> !DERIVED.contains(setting.source()))
                .forEach(setting -> known.put(setting.name(), setting.value()));
        known.put(SituationProperties.QUEUE.name(), port.identity().destination());
        known.putAll(surroundings);
        if (!Boolean.parseBoolean(known.get(SituationProperties.WRAPPED.name()))) {
            known.put(SituationProperties.SUBSCRIPTION.name(), subscription().name());
        }
        new SettingsChange(port).facts().kind().ifPresent(kind ->
                known.put(SituationProperties.SHARED_SUBSCRIPTION.name(), String.valueOf(kind.shared())));
        known.putAll(typed);
        return known;
    }

    public boolean readsAllMembers() {
        return Boolean.parseBoolean(configured(port.configuration(), "readAllMembers"));
    }

    public Subscription subscription() {
        return subscription(port.configuration());
    }

    public static Subscription subscription(List<SettingInForce> configuration) {
        if (!configured(configuration, "destinationType").endsWith(".Topic")) {
            return Subscription.NONE;
        }
        return configured(configuration, "subscriptionDurability").equalsIgnoreCase("Durable") ? Subscription.DURABLE
                : Subscription.NON_DURABLE;
    }

    private static String configured(List<SettingInForce> configuration, String name) {
        return configuration.stream().filter(setting -> setting.name().equals(name))
                .map(SettingInForce::value).findFirst().orElse("");
    }
}
