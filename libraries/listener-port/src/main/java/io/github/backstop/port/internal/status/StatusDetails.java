// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.status;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the advice to an operator depends on, beside the {@link PortStatus}. It travels with that. Releases up to 0.8.0
 * give none of it, so a missing trait proves nothing.
 */
public record StatusDetails(Set<Trait> traits, Fault fault) {

    public static final StatusDetails NONE = new StatusDetails(Set.of(), Fault.NONE);

    /** Other releases read these names. */
    public enum Trait {
        /** The whole port waits at a failed message. */
        ORDERED,
        /** The exception behind the condition is one of an outage. */
        OUTAGE_CAUSE,
        UNLIMITED_RECONNECTION, HUNG_DELIVERY, NON_DURABLE
    }

    /** Reads what {@link #fields} gives. Any key may be missing. */
    public static StatusDetails read(Map<String, String> fields) {
        List<String> names = List.of(fields.getOrDefault("traits", "").split(","));
        return new StatusDetails(Stream.of(Trait.values()).filter(trait -> names.contains(trait.name()))
                .collect(Collectors.toUnmodifiableSet()),
                new Fault(fields.getOrDefault("fault", ""), fields.getOrDefault("remedy", "")));
    }

    /** Returns its part of the JMX attribute {@code Status}. */
    public Map<String, String> fields() {
        return Map.of("traits", traitNames(), "fault", fault.problem(), "remedy", fault.remedy());
    }

    public String traitNames() {
        return traits.stream().sorted().map(Trait::name).collect(Collectors.joining(","));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
