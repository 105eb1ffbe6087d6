// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** The entries that are not yet in the database: the current batch, then the last run's spool, then the buffer. */
final class Backlog {

    private static final int BATCH_ROWS = 500;

    /** Retried unchanged until it is written. The number tells a repetition from a new batch. */
    record Batch(long number, List<PendingEntry> entries) { }

    private final EntryBuffer buffer;
    private final Spool spool;
    private final Clock clock;

    // guarded by this
    private final Deque<PendingEntry> ahead = new ArrayDeque<>();
    private Batch current = new Batch(0, List.of());
    private boolean closed;

    Backlog(EntryBuffer buffer, Spool spool, Clock clock) {
        this.buffer = buffer;
        this.spool = spool;
        this.clock = clock;
        buffer.stopSpooling();
        ahead.addAll(spool.take(2 * EntryBuffer.CAPACITY, () -> buffer.countDropped(1)));
    }

    synchronized int size() {
        return current.entries().size() + ahead.size() + buffer.size();
    }

    /** Returns the same batch until {@link #written} is called. It is empty if nothing waits. */
    synchronized Batch next() {
        if (current.entries().isEmpty() && !closed) {
            current = new Batch(current.number() + 1, ahead.isEmpty() ? buffer.take(BATCH_ROWS)
                    : Stream.generate(ahead::remove).limit(Math.min(BATCH_ROWS, ahead.size())).toList());
        }
        return current;
    }

    synchronized void written() {
        current = new Batch(current.number(), List.of());
    }

    /** Logs new drops and adds an entry for them, so that the gap is still known after a restart. */
    synchronized void reportDrops() {
        long dropped = buffer.takeUnreportedDrops();
        if (dropped > 0) {
            JournalMessage.DROPPED.log(dropped);
            ahead.add(PendingEntry.event(clock.instant(), JournalMessage.DROPPED, dropped));
        }
    }

    /** Moves everything that still waits to the spool. */
    synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        buffer.startSpooling(spool.directory());
        reportDrops();
        spool.write(Stream.of(current.entries(), ahead, buffer.take(Integer.MAX_VALUE))
                .flatMap(Collection::stream).toList());
        ahead.clear();
        written();
    }
}
