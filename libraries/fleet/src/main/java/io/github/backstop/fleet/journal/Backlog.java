// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.journal.JournalQueue;
import io.github.backstop.port.journal.JournalSpool;
import io.github.backstop.port.journal.PrivateDirectory;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** The entries that are not yet in the database: the current batch, then the last run's spool, then the queue. */
final class Backlog {

    private static final int BATCH_ROWS = 500;
    private static final int MAX_SPOOLED = 2 * JournalQueue.CAPACITY;

    /** Retried unchanged until it is written. The number tells a repetition from a new batch. */
    record Batch(long number, List<PendingEntry> entries) { }

    private final JournalQueue queue;
    private final JournalSpool spool;
    private final Clock clock;

    // guarded by this
    private final Deque<PendingEntry> ahead = new ArrayDeque<>();
    private Batch current = new Batch(0, List.of());
    private boolean closed;

    Backlog(JournalQueue queue, JournalSpool spool, Clock clock) {
        this.queue = queue;
        this.spool = spool;
        this.clock = clock;
        queue.stopSpooling();
        List<PendingEntry> spooled = new ArrayList<>();
        try {
            spool.drain(fields -> accept(fields, spooled));
        } catch (IOException e) {
            JournalMessage.SPOOL_FAILED.log(spool.directory(), e);
        }
        spooled.sort(Comparator.comparing(PendingEntry::at));
        ahead.addAll(spooled);
    }

    private void accept(List<String> fields, Collection<PendingEntry> entries) {
        PendingEntry.parse(fields).filter(entry -> entries.size() < MAX_SPOOLED)
                .ifPresentOrElse(entries::add, () -> queue.countDropped(1));
    }

    synchronized int size() {
        return current.entries().size() + ahead.size() + queue.size();
    }

    /** Returns the same batch until {@link #written} is called. It is empty if nothing waits. */
    synchronized Batch next() {
        if (current.entries().isEmpty() && !closed) {
            if (ahead.isEmpty()) {
                queue.take(BATCH_ROWS).forEach(fields -> accept(fields, ahead));
            }
            List<PendingEntry> entries = new ArrayList<>();
            int rows = 0;
            while (rows < BATCH_ROWS && !ahead.isEmpty()) {
                rows += ahead.element().messageIds().size();
                entries.add(ahead.remove());
            }
            current = new Batch(current.number() + 1, entries);
        }
        return current;
    }

    synchronized void written() {
        current = new Batch(current.number(), List.of());
    }

    /** Logs new drops and adds an entry for them, so that the gap is still known after a restart. */
    synchronized void reportDrops() {
        long dropped = closed ? 0 : queue.takeUnreportedDrops();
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
        reportDrops();
        closed = true;
        queue.startSpooling(spool);
        List<List<String>> unwritten = new ArrayList<>();
        Stream.concat(current.entries().stream(), ahead.stream()).forEach(entry -> unwritten.add(entry.fields()));
        unwritten.addAll(queue.take(JournalQueue.CAPACITY));
        ahead.clear();
        written();
        try {
            PrivateDirectory.create(spool.directory());
            spool.write(unwritten);
        } catch (IOException e) {
            queue.countDropped(unwritten.size());
            JournalMessage.SPOOL_FAILED.log(spool.directory(), e);
        }
    }
}
