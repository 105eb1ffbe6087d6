// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.EngineChoice;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is known of a port's destination. What is not known refuses nothing.
 *
 * @param kind     empty for a port with a consumer of its own making, to which no rule applies
 * @param access   which messages the consumer can get with given settings
 * @param lastRule the BOTHRESH and BOQNAME seen last. They shape the mode until the queue is asked again.
 */
public record DestinationFacts(Optional<PortKind> kind, Function<PortSettings, PortMode.Access> access,
        Optional<RequeueRule> lastRule, List<Fact> learnt) {

    public static final DestinationFacts NONE = of(Optional.empty(), settings -> PortMode.Access.NEXT);

    public static DestinationFacts of(Optional<PortKind> kind, Function<PortSettings, PortMode.Access> access) {
        return new DestinationFacts(kind, access, Optional.empty(), List.of());
    }

    public static DestinationFacts of(PortKind kind) {
        return of(Optional.of(kind), kind::access);
    }

    public DestinationFacts with(Fact fact) {
        return new DestinationFacts(kind, access,
                fact instanceof QueueThreshold queue ? Optional.of(queue.rule()) : lastRule,
                Stream.concat(learnt.stream().filter(earlier -> !fact.replaces(earlier)), Stream.of(fact)).toList());
    }

    public DestinationFacts with(List<Fact> facts) {
        DestinationFacts more = this;
        for (Fact fact : facts) {
            more = more.with(fact);
        }
        return more;
    }

    public DestinationFacts without(Class<? extends Fact> type) {
        return new DestinationFacts(kind, access, lastRule,
                learnt.stream().filter(fact -> !type.isInstance(fact)).toList());
    }

    /** Returns these facts without all that an administrator may have changed since. */
    public DestinationFacts renewed() {
        return without(Fact.class);
    }

    /** Returns the mode of settings that have been decided. */
    public PortMode mode(PortSettings settings) {
        List<RequeueRule> queues = learnt.stream()
                .flatMap(fact -> fact instanceof ConsumerChoice choice ? choice.rule().stream() : Stream.empty())
                .toList();
        return new PortMode(settings, access.apply(settings), lastRule, EngineChoice.of(settings, queues));
    }

    /** @throws InvalidPropertyException if that fact refuses the settings */
    public void check(Fact fact, PortSettings settings) {
        if (kind.isPresent()) {
            fact.check(settings, with(fact));
        }
    }
}
