// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The settings that a port runs with: a pure function of what is saved and of the destination's facts. Each opening of
 * a consumer, Apply, the port's forecast, a host and every tool ask it.
 *
 * @param settings without the inherited values that cannot work
 * @param refusal  the first, if leaving those out does not help
 */
public record SettingsDecision(PortSettings settings, DestinationFacts facts,
        Optional<InvalidPropertyException> refusal) {

    public static SettingsDecision of(PortSettings saved, DestinationFacts facts) {
        SettingsDecision byKind = byKind(saved, facts);
        return byKind.refusal.isPresent() ? byKind : byFacts(byKind.settings, facts);
    }

    /** Returns those of a host's values for all ports that a port can use, given its decision with any of them. */
    public static Map<String, String> inheritable(Map<String, String> ofHost,
            Function<Map<String, String>, SettingsDecision> decide, Consumer<InvalidPropertyException> leftOut) {
        SettingsDecision decision = decide.apply(ofHost);
        Map<String, String> others = new HashMap<>(ofHost);
        if (decision.refusal.filter(decision::isOfHost).map(refused -> others.remove(refused.property())).isEmpty()) {
            return ofHost;
        }
        decision.refusal.ifPresent(leftOut);
        return inheritable(others, decide, leftOut);
    }

    /** The port's own values displace inherited ones that contradict them, so any refusal may leave one out. */
    private static SettingsDecision byKind(PortSettings settings, DestinationFacts facts) {
        try {
            facts.kind().ifPresent(kind -> new StartRules(kind).check(settings));
            return new SettingsDecision(settings, facts, Optional.empty());
        } catch (InvalidPropertyException refusal) {
            return new SettingsDecision(settings, facts, Optional.of(refusal))
                    .orFallback(settings.leavingOut(refusal).map(less -> byKind(less, facts)));
        }
    }

    private static SettingsDecision byFacts(PortSettings settings, DestinationFacts facts) {
        try {
            facts.learnt().forEach(fact -> facts.check(fact, settings));
            return new SettingsDecision(settings, facts, Optional.empty());
        } catch (InvalidPropertyException refusal) {
            return new SettingsDecision(settings, facts, Optional.of(refusal)).orFallback(settings
                    .leavingOut(refusal).filter(less -> settings.isInherited(refusal))
                    .map(less -> withLess(less, facts)));
        }
    }

    /** A subscriber's poisonExceptions depend on the retryFor that has just been left out. */
    private static SettingsDecision withLess(PortSettings less, DestinationFacts facts) {
        try {
            facts.kind().ifPresent(kind -> OutageRules.checkInEveryMode(less, kind));
        } catch (InvalidPropertyException refusal) {
            if (!less.isHostsChoice(PortProperties.POISON_EXCEPTIONS)) {
                return new SettingsDecision(less, facts, Optional.of(refusal));
            }
            return byFacts(less.leavingOut(PortProperties.POISON_EXCEPTIONS, refusal), facts);
        }
        return byFacts(less, facts);
    }

    private SettingsDecision orFallback(Optional<SettingsDecision> fallback) {
        return fallback.filter(less -> less.refusal.map(this::isOfHost).orElse(true)).orElse(this);
    }

    /** Such a refusal must come to light, because {@link #inheritable} then withdraws the value. */
    private boolean isOfHost(InvalidPropertyException refused) {
        return PortProperties.TABLE.find(refused.property())
                .filter(property -> settings.source(property) == SettingSource.RESOURCE_ADAPTER).isPresent();
    }

    /** The mode also names each value that has no effect. */
    public PortMode mode() {
        return facts.mode(settings);
    }

    /** @throws InvalidPropertyException if there is a refusal */
    public PortSettings orElseThrow() {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return settings;
    }

    /** Returns whether the port can run, but leaves out other values than an earlier decision on the same did. */
    public boolean revises(PortSettings earlier) {
        return refusal.isEmpty() && !settings.leftOut().keySet().equals(earlier.leftOut().keySet());
    }
}
