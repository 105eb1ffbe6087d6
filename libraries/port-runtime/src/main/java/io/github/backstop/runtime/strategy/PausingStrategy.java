// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.PutBacks;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A strategy that weighs a failure against the other deliveries, and can pause the port. */
public abstract sealed class PausingStrategy extends FailureStrategy permits CountedWithOutages, Timed {

    PausingStrategy(Parts parts) {
        super(parts);
    }

    /** Returns the failures that belong to the outage which begins with this one. */
    public abstract List<Suspect> outageBegins(Suspect last);

    /** Returns whether a failure in a pause says nothing about the environment. */
    public abstract boolean isOwnFault(Outcome outcome);

    /** @param entered returns the delivery that runs on the calling thread */
    public abstract Trial trial(Trial.Plan plan, Supplier<Object> entered);

    /**
     * A trial has shown that its message is poison. Returns whether the port must stop, rather than resume.
     *
     * @param checked the failure that began the pause, if this trial was the check of a suspected outage
     * @param excused the failures of the pause
     */
    public abstract boolean blame(Trial trial, Optional<FailedDelivery> checked, Collection<Suspect> excused);

    /** The failure belongs to an outage. */
    public void excuse(Suspect suspect) {
        if (mode.putsBack()) { // even if one was made: another server may have failed it in between
            owePutBack(suspect.message(), suspect.providerCount(), PutBacks.Reason.OUTAGE);
        }
    }

    @Override
    public final void interrupted(MessageKey message, DeliveryOutcome end, int providerCount, int number) {
        states.record(message, count -> count.failed(0, providerCount).recounted(number - 1));
        if (mode.putsBack() && policy.isLastDelivery(providerCount)) {
            owePutBack(message, providerCount, PutBacks.Reason.OUTAGE);
        }
    }

    final Evidence weigh(Failed failed, boolean paused) {
        Suspect suspect = failed.suspect();
        return suspect.hint() == Blame.POISON ? Evidence.NONE : recent.failed(suspect,
                states.of(suspect.message()).retry().stream().mapToLong(retry -> retry.last().serial()).findAny(),
                paused, failed.othersRunning());
    }

    final void owePutBack(MessageKey message, int providerCount, PutBacks.Reason reason) {
        states.record(message, count -> count.recounted(count.failures()));
        record.putBacks().owe(message, reason, policy.rule().isPoison(providerCount) || record.mayHaveLeft(message));
    }
}
