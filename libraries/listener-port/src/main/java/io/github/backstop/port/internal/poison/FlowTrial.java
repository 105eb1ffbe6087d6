// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The trial of a port with flow. Any success ends it, because a wrong guess only delays messages. */
public final class FlowTrial extends Trial {

    private static final int SAMPLE = 100;
    /** More than one, because the port's selector may exclude a message, or another server may take it. */
    private static final int CANDIDATES = 5;

    private volatile List<String> newest; // null until another message is needed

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

    /** Begins with the newest message that has not failed. The very newest may be one that was put back. */
    @Override
    List<Choice> others(String id, int below) {
        Stream<String> untried = failedOthers > 0 || newest == null ? Stream.empty()
                : newest.stream().filter(other -> !other.equals(id) && !record.states().hasId(other));
        return Stream.concat(untried.limit(CANDIDATES).map(other -> Choice.withId(other, 1)),
                super.others(id, below).stream()).toList();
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
