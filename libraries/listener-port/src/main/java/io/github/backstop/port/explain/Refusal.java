// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.port.internal.rules.PortKind;
import io.github.backstop.port.internal.rules.PortKind.Source;
import io.github.backstop.port.internal.rules.QueueRules;
import io.github.backstop.port.internal.rules.StartRules;
import io.github.backstop.port.settings.InvalidPropertyException;
import java.util.Optional;

/** Applies the rules of a port's start to a situation. */
final class Refusal {

    private static final int NOT_AUTHORIZED = 2035;

    private Refusal() { }

    /** Null if there is none. */
    static String of(Situation situation) {
        return ofSettings(situation).or(() -> ofQueue(situation)).map(refusal -> refusal.getMessage() + ".")
                .orElse(null);
    }

    static Optional<InvalidPropertyException> ofSettings(Situation situation) {
        Source source = situation.isWrapped() ? Source.WRAPPED_ADAPTER
                : switch (situation.get(SituationProperties.SUBSCRIPTION)) {
                    case NONE -> Source.QUEUE;
                    case DURABLE -> Source.DURABLE_SUBSCRIPTION;
                    case NON_DURABLE -> Source.NON_DURABLE_SUBSCRIPTION;
                };
        return thrownBy(() -> new StartRules(new PortKind(source, situation.isNonAsf())).check(situation.settings()));
    }

    /** Returns what the port learns only from the queue manager. */
    static Optional<InvalidPropertyException> ofQueue(Situation situation) {
        QueueRules rules = new QueueRules(situation.settings(), situation.queue(), situation.clientsRule().threshold());
        return thrownBy(() -> {
            if (situation.isTopic()) {
                situation.outlook().checkSubscription(rules);
            } else if (situation.isMqQueue() && situation.mode().pauses()) {
                rules.checkOutageDetection();
                if (rules.needsPutBacks() && situation.get(SituationProperties.INPUT_QUEUE_REASON) == NOT_AUTHORIZED) {
                    throw rules.putBacksRefused("+put and +passall on queue " + situation.queue()
                            + ", to put messages back");
                }
            }
            if (situation.hasOwnConsumer()) {
                rules.checkOwnThreshold();
            }
        });
    }

    private static Optional<InvalidPropertyException> thrownBy(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (InvalidPropertyException refusal) {
            return Optional.of(refusal);
        }
    }
}
