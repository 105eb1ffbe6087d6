// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a port is doing, as data. Views decide by it and make their sentences from it. The names of its constants cross
 * JMX and the fleet's tables to other releases, so they must not change, and an unknown one must do no harm.
 *
 * @param cause the exception or the bean's reason behind the condition; empty if there is none
 */
public record PortStatus(Condition condition, State state, Stopper stoppedBy, Scope scope, Set<Wait> waitsFor,
        String cause) {

    /** The key, beside {@link #fields}, of the port's reason without the text that {@code cause} has. */
    public static final String PLAIN_REASON = "reason";
    /** The same for the port's problem. */
    public static final String PLAIN_PROBLEM = "plainProblem";
    private static final Set<Stopper> WITHOUT_DELIVERY = Set.of(Stopper.RECOVERY_EXHAUSTED,
            Stopper.NO_PLACE_FOR_MESSAGE, Stopper.CONSUMER_FAILED, Stopper.CONFIGURATION);

    /** A port's own states, and two that only a console knows. */
    public enum State { STARTED, STOPPING, STOPPED, RECOVERING, HALF_OPEN, MISSING, UNKNOWN }

    /** The constants of {@code StoppedBy}, and those that only views need. */
    public enum Stopper {
        NOBODY, OPERATOR, POISON, SEQUENTIAL_FAILURES, RECOVERY_EXHAUSTED, INITIAL_STATE, NO_PLACE_FOR_MESSAGE,
        CONSUMER_FAILED, BEAN, MEMBER, CONFIGURATION, CLOSED, ADAPTER_STOPPED, UNKNOWN;

        /** Returns the value of the field {@code stoppedBy}. */
        public String text() {
            return this == NOBODY ? "" : name();
        }

        public boolean isWanted() {
            return this == OPERATOR || this == INITIAL_STATE;
        }
    }

    /** The servers for which a stop was made. */
    public enum Scope { NONE, SERVER, FLEET }

    /** What must come, or end, before the port delivers as usual. */
    public enum Wait {
        /** Somebody must start it. */
        START,
        /** It starts again by itself. */
        RESTART,
        DELIVERIES, CONNECTION, OUTAGE_CHECK, OUTAGE, FAILED_MESSAGE, EXCLUSIVE_QUEUE, BEAN, BROKER,
        /** The server's transaction recovery. */
        RECOVERY,
        /** Another consumer has its durable subscription. */
        SUBSCRIPTION
    }

    /** Reads what {@link #fields} gives. Any key may be missing. */
    public static PortStatus read(Map<String, String> given) {
        UnaryOperator<String> fields = key -> given.getOrDefault(key, "");
        String stoppedBy = fields.apply("stoppedBy");
        return new PortStatus(Condition.named(fields.apply("condition")).orElse(Condition.PROBLEM),
                named(State.values(), fields.apply("state")).orElse(State.UNKNOWN),
                stoppedBy.isEmpty() ? Stopper.NOBODY : named(Stopper.values(), stoppedBy).orElse(Stopper.UNKNOWN),
                named(Scope.values(), fields.apply("scope")).orElse(stoppedBy.isEmpty() ? Scope.NONE : Scope.SERVER),
                Stream.of(fields.apply("waitsFor").split(",")).flatMap(name -> named(Wait.values(), name).stream())
                        .collect(Collectors.toUnmodifiableSet()), fields.apply("cause"));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] constants, String name) {
        return Stream.of(constants).filter(constant -> constant.name().equals(name)).findFirst();
    }

    /** Returns the JMX attribute {@code Status}. */
    public Map<String, String> fields() {
        return Map.of("condition", condition.name(), "state", state.name(), "stoppedBy", stoppedBy.text(),
                "scope", scope.name(), "waitsFor", waitNames(), "cause", cause);
    }

    public String waitNames() {
        return waitsFor.stream().sorted().map(Wait::name).collect(Collectors.joining(","));
    }

    public boolean awaits(Wait wait) {
        return waitsFor.contains(wait);
    }

    public boolean isStarted() {
        return state == State.STARTED;
    }

    public PortStatus with(Condition other) {
        return new PortStatus(other, state, stoppedBy, scope, waitsFor, cause);
    }

    /** Returns whether it has a cause that is neither a failed connection nor what made its consumer give up. */
    public boolean hasCauseInBean() {
        return !cause.isEmpty() && !awaits(Wait.CONNECTION) && !WITHOUT_DELIVERY.contains(stoppedBy);
    }
}
