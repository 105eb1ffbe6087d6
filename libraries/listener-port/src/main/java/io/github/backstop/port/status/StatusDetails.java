// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the advice to an operator depends on, beside the {@link PortStatus}. It travels with that.
 *
 * @param fault       why the port cannot read its queue
 * @param failure     what is known of the failed delivery or the stop behind the condition
 * @param refusedMove which queues refused the message that the port last tried to move
 * @param exception   the class of the exception that the short cause shows; empty if it is not known
 * @param outline     the class, the codes and the frame of that failure, and never its text
 */
public record StatusDetails(Set<Trait> traits, Fault fault, Fault failure, Fault refusedMove, Limits limits,
        String exception, String outline, SuspectMessage suspect) {

    public static final StatusDetails NONE = read(Map.of());

    /** The fleet's table has these names. */
    public enum Trait {
        /** The whole port waits at a failed message. */
        ORDERED,
        /** The exception behind the condition is one of an outage. */
        OUTAGE_CAUSE,
        UNLIMITED_RECONNECTION, HUNG_DELIVERY, NON_DURABLE,
        /** The ordered port moves its failed message only after it has tried the next. */
        TRIES_NEXT,
        /** It waits at a message, and another has failed too since its last success. */
        SEVERAL_FAILED,
        /** The server has rolled back a delivery that still hangs, so its message can be moved. */
        HUNG_ROLLED_BACK,
        NO_BACKOUT_QUEUE,
        /** A waiting message was seen that expires before its wait is likely to end. */
        EXPIRING,
        /** The message at which the port has stopped is no longer in its way. */
        MESSAGE_GONE,
        /** The port can neither see nor move the message at which it has stopped. */
        MESSAGE_OUT_OF_REACH,
        /** The running port's BOQNAME names no queue. */
        BACKOUT_QUEUE_MISSING
    }

    /** Reads what {@link #fields} gives. Any key may be missing. */
    public static StatusDetails read(Map<String, String> fields) {
        List<String> names = List.of(fields.getOrDefault("traits", "").split(","));
        return new StatusDetails(Stream.of(Trait.values()).filter(trait -> names.contains(trait.name()))
                .collect(Collectors.toUnmodifiableSet()),
                Fault.read(fields, "fault", "remedy"), Fault.read(fields, "failure", "failureRemedy"),
                Fault.read(fields, "refusedMove", "moveRemedy"), Limits.read(fields),
                fields.getOrDefault("exception", ""), fields.getOrDefault("outline", ""), SuspectMessage.read(fields));
    }

    /** Returns details that have nothing but why the port cannot read its queue. */
    public static StatusDetails of(Fault fault) {
        return new StatusDetails(Set.of(), fault, Fault.NONE, Fault.NONE, NONE.limits, "", "", SuspectMessage.NONE);
    }

    /** Returns its part of the JMX attribute {@code Status}. */
    public SortedMap<String, String> fields() {
        SortedMap<String, String> fields = facts();
        fields.putAll(Map.of("traits", traitNames(), "fault", fault.problem(), "remedy", fault.remedy()));
        return fields;
    }

    /** Returns the fields that have no column of their own in the fleet's table. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>(limits.fields());
        facts.putAll(Map.of("failure", failure.problem(), "failureRemedy", failure.remedy(),
                "refusedMove", refusedMove.problem(), "moveRemedy", refusedMove.remedy(), "exception", exception,
                "outline", outline));
        facts.putAll(suspect.fields());
        facts.putAll(fault.fields("remedy"));
        facts.putAll(failure.fields("failureRemedy"));
        facts.putAll(refusedMove.fields("moveRemedy"));
        return facts;
    }

    /** Adds a refused move and an expiry from another server, because only the one that had the message knows. */
    public StatusDetails plus(StatusDetails other) {
        Fault refusal = refusedMove.isKnown() ? refusedMove : other.refusedMove;
        StatusDetails both = new StatusDetails(traits, fault, failure, refusal, limits, exception, outline, suspect);
        return other.has(Trait.EXPIRING) ? both.with(Trait.EXPIRING) : both;
    }

    public StatusDetails with(Trait trait) {
        Set<Trait> more = new HashSet<>(traits);
        more.add(trait);
        return new StatusDetails(more, fault, failure, refusedMove, limits, exception, outline, suspect);
    }

    /** Orders a port's servers, of which the first gives the advice. It leaves out what changes often. */
    public String sortKey() {
        Set<Trait> known = new HashSet<>(traits);
        known.remove(Trait.EXPIRING);
        known.remove(Trait.BACKOUT_QUEUE_MISSING);
        return new StatusDetails(known, fault, failure, refusedMove, limits, "", "", SuspectMessage.NONE).fields()
                .toString();
    }

    public String traitNames() {
        return traits.stream().sorted().map(Trait::name).collect(Collectors.joining(","));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
