// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.FlowTrial;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import java.util.function.Supplier;

/** A failed message waits for its retry while others pass it. The port pauses only when nothing succeeds. */
final class FlowStrategy extends Timed {

    FlowStrategy(Parts parts) {
        super(parts);
    }

    @Override
    public Outcome failed(Failed failed) {
        Suspect suspect = failed.suspect();
        record.deliveryFailed(suspect.providerCount() > 1 || states.of(suspect.message()).retry().isPresent(),
                failed.tookMillis());
        Outcome outcome = super.failed(failed);
        // After a trial has found a good message, the port works through the bad ones that lie ahead of it.
        boolean inBatch = outcome.verdict() instanceof Verdict.Pause
                && record.batches().hasFoundWithin(settings.outagePauseLimit());
        return inBatch ? new Outcome(outcome.end(), outcome.failure(), outcome.blame(), Verdict.WAIT) : outcome;
    }

    /** Otherwise the retries of one hanging message would fill all sessions, since no limit stops this port. */
    @Override
    public boolean awaitsEndOf(FailedDelivery timedOut) {
        return states.of(MessageKey.of(timedOut)).retry().filter(retry -> !retry.since().isAfter(timedOut.at()))
                .isPresent();
    }

    @Override
    public boolean awaitsEndOf(MessageKey interrupted, boolean backedOut) {
        return backedOut || states.of(interrupted).retry().isPresent(); // a put-back lowers the count again
    }

    @Override
    boolean countsTime(Blame blame) {
        return blame == Blame.MESSAGE;
    }

    @Override
    public Trial trial(Trial.Plan plan, Supplier<Object> entered) {
        return new FlowTrial(plan, record, entered);
    }
}
