// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.port.failure.Fingerprint;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Holds commits in memory while the {@link FailureFilter} is incomplete, as it is when the ports of a starting server
 * deliver before the console has read the journal. Its state is of JDK classes, which class loaders can share.
 * Thread safe.
 */
public final class EarlyCommits {

    /** About 3 MB, which a server without a console keeps. */
    private static final int MOST = 10_000;

    private final JournalQueue journal;
    private final Queue<String[]> held;
    private final AtomicInteger room;

    @SuppressWarnings("unchecked") // the shared state has no type arguments
    EarlyCommits(JournalQueue journal, Map<String, Object> state) {
        this.journal = journal;
        held = (Queue<String[]>) state.computeIfAbsent("earlyCommits", any -> new ConcurrentLinkedQueue<>());
        room = (AtomicInteger) state.computeIfAbsent("earlyCommitsRoom", any -> new AtomicInteger(MOST));
    }

    boolean hasRoom() {
        return room.get() > 0;
    }

    /** Returns whether it has taken the commit, and so will pass it on if its message turns out to have failed. */
    boolean holdIfUnknown(String port, RepeatedDelivery delivery, Instant at) {
        if (delivery.deliveryCount() > 1 || delivery.copy()
                || journal.failed().mayHave(delivery.messageId(), delivery.fingerprint())) {
            return false;
        }
        // The delivery began while there was room. If the filter is complete by now, the next release drops it.
        room.decrementAndGet();
        held.add(new String[] {port, delivery.messageId(), delivery.fingerprint().text(), at.toString(),
            delivery.queue()});
        return true;
    }

    /** Call it before the filter is cleared, or when nobody feeds it any more. */
    public void begin() {
        room.set(MOST - held.size());
    }

    /** Call it while the filter is complete. It offers the commits that the filter knows, and drops the others. */
    public void release() {
        room.set(0);
        for (String[] commit = held.poll(); commit != null; commit = held.poll()) {
            RepeatedDelivery delivery =
                    new RepeatedDelivery(commit[1], commit[4], new Fingerprint(commit[2]), 1, false);
            if (journal.failed().mayHave(delivery.messageId(), delivery.fingerprint())) {
                journal.offer(JournalRecord.commit(commit[0], delivery, Instant.parse(commit[3])).fields(), 1);
            }
        }
    }
}
