// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.Retry;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code retryFor}: a message is moved when it has failed for long enough. */
abstract sealed class Timed extends PausingStrategy permits FlowStrategy, OrderedStrategy {

    Timed(Parts parts) {
        super(parts);
    }

    /** Uses the port's own count, because the provider's may include an outage before the server's start. */
    @Override
    public int number(String id, Map<String, String> traits, int counted) {
        if (!states.hasId(id)) {
            return 1;
        }
        MessageKey message = new MessageKey(id, Fingerprint.of(traits));
        record.delivering(message, counted - 1);
        return states.of(message).failures() + 1;
    }

    @Override
    public boolean mayHaveCrashed(String id, int providerCount) {
        return (providerCount > 1 && !states.wasDeliveredHere(id)) || record.crashes().suspects(id);
    }

    /** Returns whether the time since the message's previous failure counts. */
    abstract boolean countsTime(Blame blame);

    @Override
    public Outcome failed(Failed failed) {
        Suspect suspect = failed.suspect();
        Evidence evidence = weigh(failed, failed.pausedBy().isPresent());
        Blame blame = policy.blame(suspect.hint(), evidence);
        Duration failedFor = blame == Blame.POISON ? Duration.ZERO : advanceClock(failed, blame);
        int failures = Math.max(0, failed.failure().deliveryCount() - (blame == Blame.MESSAGE ? 0 : 1));
        states.record(suspect.message(), count -> count.failed(0, suspect.providerCount()).recounted(failures));
        Outcome outcome = judge(failed, evidence, failedFor, 1);
        if (outcome.verdict() instanceof Verdict.Move) {
            record.putBacks().cancel(suspect.message());
            if (!canFetch()) { // the move replaces the next delivery, and a first one is never replaced
                states.record(suspect.message(), count -> count.recounted(Math.max(1, failures)));
            }
            if (blame == Blame.MESSAGE) {
                recent.overdue();
            }
        }
        return outcome;
    }

    private Duration advanceClock(Failed failed, Blame blame) {
        Retry retry = states.failed(failed.suspect(), failed.failure().cause().line(), failed.tookMillis(),
                countsTime(blame));
        return mode.isOrdered() ? record.resumeClock(retry, failed.tookMillis()) : retry.failedFor();
    }

    @Override
    public List<Suspect> outageBegins(Suspect last) {
        return List.of(last);
    }

    @Override
    public boolean isOwnFault(Outcome outcome) {
        return outcome.verdict() instanceof Verdict.Move;
    }

    @Override
    public boolean blame(Trial trial, Optional<FailedDelivery> checked, Collection<Suspect> excused) {
        record.moveNext(trial.suspect().message(), policy.overdue());
        return false;
    }
}
