// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.CountingTrial;
import io.github.backstop.runtime.retry.FailureCount;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.PutBacks;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code outageDetection} alone: thresholds decide, but the failures of an outage are taken off the counts. */
final class CountedWithOutages extends PausingStrategy {

    CountedWithOutages(Parts parts) {
        super(parts);
    }

    /** Prefers the port's own count: the provider's includes the failures of an outage, and a put-back resets it. */
    @Override
    public int number(String id, Map<String, String> traits, int counted) {
        // Where nothing resets the provider's count, it may stem from an outage before the server's start.
        boolean ownOnly = !mode.triesOtherMessages();
        if (!states.hasId(id)) {
            return ownOnly ? 1 : counted;
        }
        MessageKey message = new MessageKey(id, Fingerprint.of(traits));
        FailureCount known = states.of(message);
        if (!ownOnly && counted == 1 && known.providerCount() > 0) { // somebody has sent it again
            states.end(message.text());
            return counted;
        } else if (known.retry().isPresent()) {
            return afterChangeOfMode(known.failures() + 1);
        }
        return ownOnly || known.own() ? known.failures() + 1 : counted;
    }

    @Override
    public void begins(String id, Map<String, String> traits, int counted) {
        if (states.hasId(id)) {
            states.deliveryBegins(new MessageKey(id, Fingerprint.of(traits)), policy.rule().isPoison(counted));
        }
    }

    @Override
    public Outcome failed(Failed failed) {
        Suspect suspect = failed.suspect();
        MessageKey message = suspect.message();
        int failures = failed.failure().deliveryCount();
        // A malformed message stays malformed in an outage of another kind.
        boolean sameOutage = failed.pausedBy()
                .filter(first -> suspect.hint() != Blame.MESSAGE || first.hint() == Blame.MESSAGE).isPresent();
        Outcome outcome = judge(failed, weigh(failed, sameOutage), Duration.ZERO, failures);
        // Record only these. IBM's client moves most others unnoticed, so their entries would never be removed.
        if (!suspect.hint().isOnMessage() || !canFetch() || failed.pausedBy().isPresent()
                || outcome.verdict() instanceof Verdict.Pause || states.hasId(message.id())) {
            states.record(message, count -> count.failed(failures, suspect.providerCount()).withoutClock());
        }
        if (outcome.verdict() instanceof Verdict.Move || isOwnFault(outcome)) {
            record.putBacks().cancel(message);
        }
        if (failed.pausedBy().isPresent()) {
            recent.drop(message);
        } else if (outcome.verdict() instanceof Verdict.PutBack) {
            owePutBack(message, suspect.providerCount(), PutBacks.Reason.GIVES_WAY);
        }
        return outcome;
    }

    @Override
    public List<Suspect> outageBegins(Suspect last) {
        return recent.excuse(last, last.at().minus(settings.outagePauseLimit()));
    }

    @Override
    public boolean isOwnFault(Outcome outcome) {
        return outcome.blame().isOnMessage();
    }

    @Override
    public void excuse(Suspect suspect) {
        states.record(suspect.message(), count -> count.recounted(0));
        super.excuse(suspect);
        states.cancelMove(suspect.message().text()); // last, because excuse() reads the pending move
    }

    @Override
    public Trial trial(Trial.Plan plan, Supplier<Object> entered) {
        return new CountingTrial(plan, !mode.delaysMessages() && settings.maximumSessions() == 1
                && mode.threshold() == 0, record, entered);
    }

    @Override
    public boolean blame(Trial trial, Optional<FailedDelivery> checked, Collection<Suspect> excused) {
        boolean stops = checked.filter(first -> policy.stops(new PoisonPolicy.Failure(first.deliveryCount(),
                Blame.MESSAGE, states.of(MessageKey.of(first)).own(), Duration.ZERO))).isPresent();
        checked.ifPresent(first ->
                states.record(MessageKey.of(first), count -> count.recounted(first.deliveryCount())));
        if (!stops || trial.ahead() > 0) {
            recent.proved(trial.suspect(), excused, trial.ahead());
        }
        return stops;
    }
}
