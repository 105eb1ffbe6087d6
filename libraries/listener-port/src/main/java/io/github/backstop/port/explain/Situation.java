// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.port.internal.mode.PortMode;
import io.github.backstop.port.internal.rules.ImpliedOrder;
import io.github.backstop.port.requeue.EngineChoice;
import io.github.backstop.port.requeue.ExceptionReport;
import io.github.backstop.port.requeue.Places;
import io.github.backstop.port.requeue.PoisonMessage;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.PropertyDefinition;
import io.github.backstop.port.settings.PropertyValues;
import io.github.backstop.port.settings.RequeueAt;
import io.github.backstop.port.settings.SettingSource;
import java.util.Map;
import java.util.Optional;

/** All that decides what becomes of a message that fails at every delivery. Immutable. */
public final class Situation {
    private final PropertyValues values;
    private final PortSettings settings;
    private final PortMode mode;

    private Situation(PropertyValues values, PortSettings settings) {
        this.values = values;
        this.settings = settings;
        PortMode.Access access = isMqQueue() ? PortMode.Access.ANY
                : isTopic() && PortMode.requested(settings).isTimed() ? PortMode.Access.ANY_IN_PAUSE
                : PortMode.Access.NEXT;
        mode = new PortMode(settings, access, isWrapped() ? Optional.empty()
                : Optional.of(new RequeueRule(get(SituationProperties.BOTHRESH), get(SituationProperties.BOQNAME))));
    }

    /**
     * Values as typed in; what is missing or blank has its default.
     *
     * @throws InvalidPropertyException for a name that is none, or a value that is not
     *         allowed; it names property, value and range
     */
    public static Situation of(Map<String, String> typed) {
        PropertyValues.Builder values = PropertyValues.of(SituationProperties.TABLE);
        typed.forEach((name, value) -> values.set(name, value, SettingSource.ACTIVATION_SPEC));
        PropertyValues given = values.build();
        return new Situation(given, PortSettings.of(given)).applicable();
    }

    /** Leaves out the profile's values that would be refused, as the port does. */
    private Situation applicable() {
        return Refusal.ofSettings(this).or(() -> Refusal.ofQueue(this).filter(settings::isInherited))
                .flatMap(settings::leavingOut).map(less -> new Situation(values, less).applicable())
                .filter(less -> Refusal.of(less) == null).orElse(this);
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
        return mode.movesAt();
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

    /** Only a plain session brings back what is not persistent where nothing takes it (A30, B17). */
    PoisonMessage message() {
        return new PoisonMessage(get(SituationProperties.PERSISTENT) || isNonAsf(),
                get(SituationProperties.DISCARD) || isWrapped() && settings.discardMessage(),
                isWrapped() ? ExceptionReport.NONE : get(SituationProperties.REPORT));
    }

    /** Off the queue before the bean has seen it, so that no failure brings it back (C25). */
    boolean isTakenAtOnce() {
        if (get(SituationProperties.TRANSACTED) || isWrapped() || hasOwnConsumer()) {
            return false;
        }
        return isNonAsf() ? !get(SituationProperties.NON_ASF_ROLLBACK_ENABLED)
                : !get(SituationProperties.PERSISTENT);
    }
}
