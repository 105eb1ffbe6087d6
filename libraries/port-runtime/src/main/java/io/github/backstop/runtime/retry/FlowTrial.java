// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The trial of a port with flow. Any success ends it, because a wrong guess only delays messages. Unless the cause is a
 * known outage, it also sweeps: it goes on through messages that were never tried, any of which may be healthy.
 */
public final class FlowTrial extends Trial {

    private static final int SAMPLE = 100;
    /** More than one, because the port's selector may exclude a message, or another server may take it. */
    private static final int CANDIDATES = 5;
    private static final Duration LONGEST_SWEEP = Duration.ofSeconds(6);
    private static final int MOST_SWEPT = 100;

    private volatile List<Found> newest; // null until another message is needed
    // guarded by this
    private Instant sweepEnds; // null until another message has failed
    private int swept;
    private boolean hasFailed;
    private boolean showsOutage;

    public FlowTrial(Plan plan, FailureRecord record, Supplier<Object> entered) {
        super(plan, record, entered);
    }

    @Override
    public <E extends Exception> Optional<List<Choice>> next(String name, Sample.Browser<E> browser) throws E {
        if (newest == null && needsOther()) { // browses outside the lock, which would block the port
            newest = record.batches().newest(name, browser);
        }
        return super.next(name, browser);
    }

    private synchronized boolean needsOther() {
        return step == Step.OTHER;
    }

    /**
     * Goes from the end of the queue to its head, and then to the sample; each failure outside the sweep leaves one of
     * them behind. Messages of a higher priority arrive at the head, and a get there passes those of other selectors.
     */
    @Override
    List<Choice> others(String id, int below) {
        List<Choice> choices = new ArrayList<>();
        if (failedOthers == 0 && newest != null) {
            likelyGood().forEach(message -> choices.add(asBrowsed(message, below)));
        }
        if (failedOthers <= 1) {
            choices.add(Choice.fresh(Set.of()));
        }
        choices.addAll(super.others(id, below));
        return choices;
    }

    /** Returns the newest of those that have failed least often here. The very newest may have been put back. */
    private Stream<Found> likelyGood() {
        return newest.stream().filter(message -> !mayBeSuspect(message) && (swept == 0 || !hasFailed(message)))
                .sorted(Comparator.comparingInt(this::failures).thenComparing(this::hasFailed)).limit(CANDIDATES);
    }

    private boolean hasFailed(Found message) {
        return message.backoutCount() > 0 || record.states().hasId(message.id());
    }

    @Override
    public synchronized void failed(Suspect failed) {
        boolean isNew = failed.providerCount() <= 1 && record.states().tries(failed.message().id()) <= 1;
        hasFailed = true;
        showsOutage |= isNew || failed.known();
        super.failed(failed);
    }

    /**
     * After an outage, another server may take every good message. The attempts here then find only old poison and
     * never succeed, but the messages that failed here leave the queue.
     */
    @Override
    public synchronized Result result() {
        Result result = super.result();
        boolean onlyOldOnes = result == Result.STILL_FAILING && plan.attempt() > 0 && hasFailed && !showsOutage;
        return onlyOldOnes && haveSeveralLeft() ? Result.NO_EVIDENCE : result;
    }

    /** Five, or at least half. One alone may be in another server's attempt. */
    private boolean haveSeveralLeft() {
        int waiting = Math.max(1, record.states().waiting().size());
        return record.states().countMissingAfterFailure() >= Math.min(PoisonPolicy.SEVERAL, waiting);
    }

    @Override
    void otherStays(Suspect other) {
        if (sweepEnds == null) {
            sweepEnds = other.at().plus(LONGEST_SWEEP);
        }
        if (sweepGoesOn(other)) {
            swept++;
            refundStep();
        } else {
            super.otherStays(other);
        }
    }

    private boolean sweepGoesOn(Suspect failed) {
        boolean firstDelivery = failed.providerCount() == 1 && !plan.mode().putsBack(); // a put-back resets the count
        boolean timeForAnother = failed.at().plusMillis(record.lastFailureMillis).isBefore(sweepEnds);
        return firstDelivery && !failed.known() && timeForAnother && swept < MOST_SWEPT;
    }

    /** Tries are known by id. A lower backout count shows that some were another message's, unless it was reset. */
    private int failures(Found message) {
        int tries = record.states().tries(message.id());
        return plan.mode().putsBack() ? tries : Math.min(tries, message.backoutCount());
    }

    @Override
    int sampleLength() {
        return SAMPLE;
    }

    @Override
    boolean passesFirst() {
        return true;
    }

    @Override
    void otherSucceeded() {
        keepPlace(); // the next pause may well find a good message here too
        record.batches().foundGoodMessage();
        end(Result.RECOVERED);
    }
}
