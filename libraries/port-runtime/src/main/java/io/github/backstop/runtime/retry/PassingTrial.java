// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.ExpiringMessages.Waiting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * An attempt between the retries of an ordered port. It delivers only {@link ExpiringMessages}, and the port then goes
 * on waiting at its first message.
 */
public final class PassingTrial extends Trial {

    /** A step is repeated if its delivery ended undecided. */
    private static final int STEPS_FOR_ONE_MESSAGE = 3;

    private final ExpiringMessages expiring;
    private final LongSupplier millis;
    // guarded by this
    private final Deque<Waiting> due;
    private int repeats;

    /** @param millis the clock of the expiring messages */
    public PassingTrial(Plan plan, FailureRecord record, Supplier<Object> entered, ExpiringMessages expiring,
            List<Waiting> due, LongSupplier millis) {
        super(plan, record, entered);
        this.expiring = expiring;
        this.millis = millis;
        this.due = new ArrayDeque<>(due);
    }

    @Override
    public synchronized <E extends Exception> Optional<List<Choice>> next(String name, Sample.Browser<E> browser) {
        if (repeats >= STEPS_FOR_ONE_MESSAGE) {
            advance();
        }
        while (!due.isEmpty() && !due.getFirst().message().queue().equals(name)) {
            due.removeFirst();
        }
        if (due.isEmpty() || isDone() || outlastsAnother(due.getFirst().message())) {
            step = Step.DONE;
            return Optional.empty();
        }
        repeats++;
        ExpiringMessages.Sighting message = due.getFirst().message();
        return Optional.of(List.of(Choice.withId(message.id(), message.backoutCount() + 1)));
    }

    /** A message that has come during this attempt gets the next one, ahead of such a retry. */
    private boolean outlastsAnother(ExpiringMessages.Sighting message) {
        return message.backoutCount() > 0
                && expiring.anyExpires(millis.getAsLong(), SlowRetry.of(record, message.id()).blocksMillis());
    }

    private void advance() {
        repeats = 0;
        if (!due.isEmpty()) {
            expiring.tried(due.removeFirst());
        }
    }

    @Override
    public synchronized void succeeded() {
        Waiting passed = due.peekFirst();
        if (passed != null && passed.message().backoutCount() == 0) {
            record.lifetimes().add(passed.message().left(), passed.seenMillis());
        }
        advance();
    }

    /** In an outage, one call for each attempt is enough. */
    @Override
    public synchronized void failed(Suspect failed) {
        advance();
        if (failed.known()) {
            step = Step.DONE;
        }
    }

    @Override
    public synchronized void failedByItself() {
        advance();
    }

    @Override
    public synchronized void noMessage() {
        advance();
    }

    @Override
    int sampleLength() {
        return 0;
    }

    @Override
    boolean passesFirst() {
        return true;
    }
}
