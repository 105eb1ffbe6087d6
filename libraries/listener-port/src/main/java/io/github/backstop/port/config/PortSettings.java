// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.config;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.common.property.SettingSource;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** The settings of a listener port, checked, each with the place it came from. Immutable. */
public final class PortSettings {
    private final PropertyValues given;
    private final Map<String, InvalidPropertyException> leftOut;
    private final PropertyValues values;
    private final boolean hosted;

    private PortSettings(PropertyValues given, boolean hosted) {
        this(given, Map.of(), DerivedDefaults.apply(given, Set.of()), hosted);
    }

    private PortSettings(PropertyValues given, Map<String, InvalidPropertyException> leftOut, PropertyValues values,
            boolean hosted) {
        this.hosted = hosted;
        this.given = given;
        this.leftOut = leftOut;
        this.values = values;
    }

    public static PortSettings defaults() {
        return builder().build();
    }

    /** The port's part of a larger table, {@code own.and(PortProperties.TABLE)}; {@link #asMap} shows all of it. */
    public static PortSettings of(PropertyValues values) {
        PortProperties.TABLE.forEach(values::source); // refuses a table without the port's properties
        return new PortSettings(values, false);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** -1 = never stop, else 0 or more; default 0 (C3). */
    public int maximumRetries() {
        return values.get(PortProperties.MAXIMUM_RETRIES);
    }

    /** Default {@link RetryCounting#DELIVERIES}, rule A (C7). */
    public RetryCounting retryCounting() {
        return values.get(PortProperties.RETRY_COUNTING);
    }

    /** Negative = never stop, which is the default; else one failure in a row more than this stops the port (B23). */
    public int maxSequentialDeliveryFailures() {
        return values.get(PortProperties.MAX_SEQUENTIAL_DELIVERY_FAILURES);
    }

    /** 1 or more; default 1. */
    public int maximumSessions() {
        return values.get(PortProperties.MAXIMUM_SESSIONS);
    }

    /** 1 or more; default 1. */
    public int maximumMessages() {
        return values.get(PortProperties.MAXIMUM_MESSAGES);
    }

    /** Default {@link InitialState#STARTED}. */
    public InitialState initialState() {
        return values.get(PortProperties.INITIAL_STATE);
    }

    /** 0 or more; default 5. */
    public int recoveryRetries() {
        return values.get(PortProperties.RECOVERY_RETRIES);
    }

    /** 1 second or more; default 60 seconds. */
    public Duration recoveryInterval() {
        return Duration.ofSeconds(values.get(PortProperties.RECOVERY_INTERVAL));
    }

    /** Zero = the port stays stopped, which is the default; at most a day. */
    public Duration halfOpenAfter() {
        return Duration.ofSeconds(values.get(PortProperties.HALF_OPEN_AFTER));
    }

    /** -1 = no limit, which is the default; else 1 or more. */
    public int halfOpenAttempts() {
        return values.get(PortProperties.HALF_OPEN_ATTEMPTS);
    }

    /** Zero, the default, if failures are counted instead of timed. */
    public Duration retryFor() {
        return Duration.ofSeconds(values.get(PortProperties.RETRY_FOR));
    }

    /** Default true with {@link #retryFor} and one session, else false. */
    public boolean keepOrder() {
        return values.get(PortProperties.KEEP_ORDER);
    }

    /** Default false, or true with {@link #retryFor}. */
    public boolean outageDetection() {
        return values.get(PortProperties.OUTAGE_DETECTION);
    }

    /** A second to a day; default 5 seconds. */
    public Duration outagePause() {
        return Duration.ofSeconds(values.get(PortProperties.OUTAGE_PAUSE));
    }

    /** A second to a day; default a minute. */
    public Duration outagePauseLimit() {
        return Duration.ofSeconds(values.get(PortProperties.OUTAGE_PAUSE_LIMIT));
    }

    /** Class names; default none. */
    public Set<String> outageExceptions() {
        return ClassNames.parse(values.get(PortProperties.OUTAGE_EXCEPTIONS));
    }

    /** Class names; default none. */
    public Set<String> poisonExceptions() {
        return ClassNames.parse(values.get(PortProperties.POISON_EXCEPTIONS));
    }

    /** Default {@link StateRetention#NONE}. */
    public StateRetention stateRetention() {
        return values.get(PortProperties.STATE_RETENTION);
    }

    /** Default {@link StopScope#SERVER}. */
    public StopScope stopScope() {
        return values.get(PortProperties.STOP_SCOPE);
    }

    /** Blank = made of the port's name, which is the default. */
    public String stopTopic() {
        return values.get(PortProperties.STOP_TOPIC);
    }

    /** Blank = none, which is the default. */
    public String deadLetterRules() {
        return values.get(PortProperties.DEAD_LETTER_RULES);
    }

    /** A second to a day; default a minute. */
    public Duration deadLetterInterval() {
        return Duration.ofSeconds(values.get(PortProperties.DEAD_LETTER_INTERVAL));
    }

    /**
     * Returns these settings without an inherited {@code retryFor}, or else without an inherited
     * {@code outageDetection}.
     *
     * @param refusal why these settings cannot work
     * @return empty if neither comes from the profile, or from a host's values for all ports
     */
    public Optional<PortSettings> leavingOut(InvalidPropertyException refusal) {
        PropertyDefinition<?> next = retryFor().isZero() ? PortProperties.OUTAGE_DETECTION : PortProperties.RETRY_FOR;
        if ((!outageDetection() && retryFor().isZero())
                || (source(next) != SettingSource.PROFILE && source(next) != SettingSource.RESOURCE_ADAPTER)) {
            return Optional.empty();
        }
        return Optional.of(leavingOut(next, refusal));
    }

    /** Returns these settings without an inherited value that cannot work. */
    public PortSettings leavingOut(PropertyDefinition<?> property, InvalidPropertyException refusal) {
        Map<String, InvalidPropertyException> more = new LinkedHashMap<>(leftOut);
        more.put(property.name(), refusal);
        PropertyValues less = given.without(property);
        return new PortSettings(less, more, DerivedDefaults.apply(less, more.keySet()), hosted);
    }

    /** Returns whether the refused value is the profile's, and none of the port's own depends on it. */
    public boolean isInherited(InvalidPropertyException refusal) {
        boolean needsRetryFor = (keepOrder() && source(PortProperties.KEEP_ORDER) != SettingSource.DEFAULT)
                || source(PortProperties.REDELIVERY_DELAY) != SettingSource.DEFAULT;
        return leavingOut(refusal).filter(less -> less.leftOut.containsKey(refusal.property())).isPresent()
                && (retryFor().isZero() || !needsRetryFor);
    }

    /** Returns the names of the profile's values that cannot apply to this port, each with the reason. */
    public Map<String, String> leftOut() {
        Map<String, String> reasons = new LinkedHashMap<>();
        leftOut.forEach((name, refusal) -> reasons.put(name, refusal.getMessage()));
        return Collections.unmodifiableMap(reasons);
    }

    /** @hidden Returns the same with each refusal itself, which may have a command. */
    public Map<String, InvalidPropertyException> refusals() {
        return Collections.unmodifiableMap(leftOut);
    }

    /** Returns the same for a port in a program that is no application server. */
    public PortSettings hosted() {
        return new PortSettings(given, leftOut, values, true);
    }

    /** Returns whether the port runs in such a program, and has the value that all its ports have. */
    public boolean isHostsChoice(PropertyDefinition<?> property) {
        return hosted && source(property).compareTo(SettingSource.RESOURCE_ADAPTER) <= 0;
    }

    /** The same for one message at a time. */
    public PortSettings withOneSession() {
        return new PortSettings(given, leftOut, values.with(PortProperties.MAXIMUM_SESSIONS, 1), hosted);
    }

    /** 0 to 3600 seconds; default 30 seconds. */
    public Duration drainTimeout() {
        return Duration.ofSeconds(values.get(PortProperties.DRAIN_TIMEOUT));
    }

    /** 1 to 3600 seconds; default 60 seconds. */
    public Duration connectTimeout() {
        return Duration.ofSeconds(values.get(PortProperties.CONNECT_TIMEOUT));
    }

    /** Zero = never reported; default ten minutes. */
    public Duration hungDeliveryThreshold() {
        return Duration.ofSeconds(values.get(PortProperties.HUNG_DELIVERY_THRESHOLD));
    }

    /** Default false. */
    public boolean stopBeforeDelivery() {
        return values.get(PortProperties.STOP_BEFORE_DELIVERY);
    }

    /** Default {@link RequeueEngine#AUTO}; what it comes to says {@code EngineChoice}. */
    public RequeueEngine engine() {
        return values.get(PortProperties.ENGINE);
    }

    /** -1 = the queue's BOTHRESH, 0 = never; default -1. */
    public int backoutThreshold() {
        return values.get(PortProperties.BACKOUT_THRESHOLD);
    }

    /** Blank = the queue's BOQNAME; default blank. */
    public String backoutRequeueQueue() {
        return values.get(PortProperties.BACKOUT_REQUEUE_QUEUE);
    }

    /** Blank = none; default blank. */
    public String deadLetterQueue() {
        return values.get(PortProperties.DEAD_LETTER_QUEUE);
    }

    /** Default false. */
    public boolean discardMessage() {
        return values.get(PortProperties.DISCARD_MESSAGE);
    }

    /** Default {@link RequeueAt#FAILURE}. */
    public RequeueAt requeueAt() {
        return values.get(PortProperties.REQUEUE_AT);
    }

    /** Whether a moved message says why it was moved; default false. */
    public boolean failureDetails() {
        return values.get(PortProperties.FAILURE_DETAILS);
    }

    /** 0 = none, at most a day; default none. */
    public Duration redeliveryDelay() {
        return Duration.ofMillis(values.get(PortProperties.REDELIVERY_DELAY));
    }

    /** 1 to 100; default 1. */
    public double redeliveryDelayMultiplier() {
        return values.get(PortProperties.REDELIVERY_DELAY_MULTIPLIER);
    }

    /** 1 millisecond to a day, which is the default. */
    public Duration maximumRedeliveryDelay() {
        return Duration.ofMillis(values.get(PortProperties.MAXIMUM_REDELIVERY_DELAY));
    }

    /** 0 to 1; default 0. */
    public double redeliveryCollisionAvoidanceFactor() {
        return values.get(PortProperties.REDELIVERY_COLLISION_AVOIDANCE_FACTOR);
    }

    /** Whether messages that nobody selects stay on the queue; default true. */
    public boolean messageRetention() {
        return values.get(PortProperties.MESSAGE_RETENTION);
    }

    public SettingSource source(PropertyDefinition<?> property) {
        return values.source(property);
    }

    /** Name to value in force, in table order. */
    public Map<String, String> asMap() {
        return values.asMap();
    }

    /** What {@link #asMap} shows, each with its source and meaning. */
    public List<SettingInForce> inForce() {
        return values.inForce();
    }

    /** One property for a log line: {@code maximumRetries=3 (admin object)}. */
    public String describe(PropertyDefinition<?> property) {
        SettingSource source = source(property);
        boolean ofAServer = source == SettingSource.RESOURCE_ADAPTER || source == SettingSource.ACTIVATION_SPEC;
        return property.name() + "=" + property.show(values.get(property))
                + (hosted && ofAServer ? "" : " (" + source + ")");
    }

    @Override
    public String toString() {
        StringJoiner text = new StringJoiner(", ");
        PortProperties.TABLE.forEach(property -> text.add(describe(property)));
        return text.toString();
    }

    /** Collects settings from their sources; the stronger source wins, see {@link SettingSource}. */
    public static final class Builder {
        private final PropertyValues.Builder values = PropertyValues.of(PortProperties.TABLE);

        private Builder() { }

        /**
         * @param value null means "not set"
         * @throws InvalidPropertyException if the value is not allowed
         */
        public <T> Builder set(PropertyDefinition<T> property, T value, SettingSource source) {
            values.set(property, value, source);
            return this;
        }

        /**
         * @param text null or blank means "not set"
         * @throws InvalidPropertyException if there is no such property or the value is not allowed
         */
        public Builder set(String name, String text, SettingSource source) {
            values.set(name, text, source);
            return this;
        }

        public PortSettings build() {
            return new PortSettings(values.build(), false);
        }
    }
}
