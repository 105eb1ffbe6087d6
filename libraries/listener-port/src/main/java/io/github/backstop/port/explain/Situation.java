// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueAt;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.ImpliedOrder;
import io.github.backstop.port.rules.PortKind;
import io.github.backstop.port.rules.PutBacksDenied;
import io.github.backstop.port.rules.QueueThreshold;
import io.github.backstop.port.rules.SettingsDecision;
import io.github.backstop.port.verdict.EngineChoice;
import io.github.backstop.port.verdict.ExceptionReport;
import io.github.backstop.port.verdict.Places;
import io.github.backstop.port.verdict.PoisonMessage;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import java.util.Map;
import java.util.Optional;

/** All that decides what becomes of a message that fails at every delivery. Immutable. */
public final class Situation {
    private static final int NOT_AUTHORIZED = 2035;

    private final PropertyValues values;
    private final SettingsDecision decision;
    private final PortSettings settings;
    private final PortMode mode;

    /** @param ofPort empty for an imagined port, whose BOTHRESH is 0 unless it is given */
    private Situation(Map<String, String> typed, Optional<DestinationFacts> ofPort) {
        PropertyValues.Builder given = PropertyValues.of(SituationProperties.TABLE);
        typed.forEach((name, value) -> given.set(name, value, SettingSource.ACTIVATION_SPEC));
        values = given.build();
        decision = SettingsDecision.of(PortSettings.of(values), facts(ofPort.orElse(DestinationFacts.NONE),
                ofPort.isEmpty() || values.source(SituationProperties.BOTHRESH) != SettingSource.DEFAULT));
        settings = decision.settings();
        mode = decision.mode();
    }

    /**
     * Values as typed in; what is missing or blank has its default.
     *
     * @throws InvalidPropertyException for a name that is none, or a value that is not
     *         allowed; it names property, value and range
     */
    public static Situation of(Map<String, String> typed) {
        return new Situation(typed, Optional.empty());
    }

    /** For Backstop's own tools: as {@link #of(Map)}, with what a deployed port has learnt of its destination. */
    public static Situation of(Map<String, String> typed, DestinationFacts ofPort) {
        return new Situation(typed, Optional.of(ofPort));
    }

    private DestinationFacts facts(DestinationFacts ofPort, boolean thresholdKnown) {
        PortKind kind = ofPort.kind().filter(known -> known.source() == PortKind.Source.IBM_ADAPTER && isMqQueue())
                .orElseGet(() -> new PortKind(source(), isNonAsf(), get(SituationProperties.SHARED_SUBSCRIPTION),
                        ofPort.kind().filter(PortKind::hosted).isPresent()));
        RequeueRule rule = new RequeueRule(get(SituationProperties.BOTHRESH), get(SituationProperties.BOQNAME));
        DestinationFacts facts = new DestinationFacts(Optional.of(kind), kind::access,
                Optional.of(rule).filter(any -> !isWrapped()), ofPort.learnt());
        if (thresholdKnown && !isWrapped()) {
            facts = facts.with(new QueueThreshold("", queue(), rule));
        }
        return !isMqQueue() || get(SituationProperties.INPUT_QUEUE_REASON) != NOT_AUTHORIZED ? facts
                : facts.with(new PutBacksDenied("+put and +passall on queue " + queue() + ", to put messages at the "
                        + "end of their queue"));
    }

    private PortKind.Source source() {
        return isWrapped() ? PortKind.Source.WRAPPED_ADAPTER : switch (get(SituationProperties.SUBSCRIPTION)) {
            case NONE -> PortKind.Source.QUEUE;
            case DURABLE -> PortKind.Source.DURABLE_SUBSCRIPTION;
            case NON_DURABLE -> PortKind.Source.NON_DURABLE_SUBSCRIPTION;
        };
    }

    /** For Backstop's own tools. */
    public SettingsDecision decision() {
        return decision;
    }

    public PortSettings settings() {
        return settings;
    }

    /** For Backstop's own tools: the mode that a port would have in this situation. */
    public PortMode mode() {
        return mode;
    }

    /** Name to value in force, in the order of the table. */
    public Map<String, String> asMap() {
        return settings.asMap();
    }

    <T> T get(PropertyDefinition<T> property) {
        return values.get(property);
    }

    String queue() {
        return get(SituationProperties.QUEUE);
    }

    EngineChoice choice() {
        return mode.engine();
    }

    boolean isWrapped() {
        return get(SituationProperties.WRAPPED);
    }

    /** On IBM MQ. */
    boolean isTopic() {
        return !isWrapped() && get(SituationProperties.SUBSCRIPTION) != SituationProperties.Subscription.NONE;
    }

    /** Only there can a port put messages back, and let others pass one that waits. */
    boolean isMqQueue() {
        return !isWrapped() && !isTopic();
    }

    Outlook outlook() {
        return mode.isTimed() ? new TimedForecast(this) : new Forecast(this);
    }

    /** The lower of the port's threshold and the queue's; 0 if there is none. */
    int threshold() {
        return mode.threshold();
    }

    /** For Backstop's own tools. Empty unless the whole port waits at a failed message without having been asked to. */
    public Optional<ImpliedOrder> impliedOrder() {
        return ImpliedOrder.of(mode);
    }

    /** Whether a port that has stopped by itself tries one message by itself, after a pause. */
    boolean isHalfOpen() {
        return !settings.halfOpenAfter().isZero();
    }

    /** Plain sessions rather than a connection consumer. */
    boolean isNonAsf() {
        return get(SituationProperties.NON_ASF_TIMEOUT) > 0;
    }

    /** The port's own connection consumer. */
    boolean hasOwnConsumer() {
        return choice().consuming() && !isNonAsf() && isMqQueue();
    }

    /** What IBM's client goes by: never, where it is another provider's. */
    RequeueRule clientsRule() {
        return mode.clientsRule();
    }

    /** What the port's engine goes by: never, where it does not move. */
    RequeueRule portsRule() {
        return mode.portsRule();
    }

    RequeueAt requeueAt() {
        return isWrapped() ? RequeueAt.NEXT_DELIVERY : settings.requeueAt();
    }

    Places places(RequeueRule rule) {
        return new Places(queue(), rule.backoutQueue(),
                isWrapped() ? settings.deadLetterQueue() : get(SituationProperties.DEADQ));
    }

    /** Where nothing takes it, a non-persistent message stays only with a plain session (A30, B17) or retryFor. */
    PoisonMessage message() {
        return new PoisonMessage(get(SituationProperties.PERSISTENT) || isNonAsf() || mode.keepsUnmovableMessages(),
                get(SituationProperties.DISCARD) || isWrapped() && settings.discardMessage(),
                isWrapped() ? ExceptionReport.NONE : get(SituationProperties.REPORT));
    }

    /** Off the queue before the bean has seen it, so that no failure brings it back (C25). */
    boolean isTakenAtOnce() {
        boolean acknowledges = isNonAsf() && !get(SituationProperties.NON_ASF_ROLLBACK_ENABLED);
        return acknowledges && !get(SituationProperties.TRANSACTED) && !isWrapped();
    }
}
