// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.internal.poison.RedeliveryTimes.Found;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The trial of a port with flow. Any success ends it, because a wrong guess only delays messages. */
public final class FlowTrial extends Trial {

    private static final int SAMPLE = 100;
    /** More than one, because the port's selector may exclude a message, or another server may take it. */
    private static final int CANDIDATES = 5;

    private volatile List<Found> newest; // null until another message is needed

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

    /** Begins with the newest of those that have failed least often here. The very newest may have been put back. */
    @Override
    List<Choice> others(String id, int below) {
        Stream<Found> likely = failedOthers > 0 || newest == null ? Stream.empty()
                : newest.stream().filter(other -> !mayBeSuspect(other)).sorted(Comparator.comparingInt(this::failures)
                        .thenComparing(other -> other.backoutCount() > 0 || record.states().hasId(other.id())));
        return Stream.concat(likely.limit(CANDIDATES)
                .map(other -> Choice.withId(other.id(), lower(below, other.backoutCount() + 1))),
                super.others(id, below).stream()).toList();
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
