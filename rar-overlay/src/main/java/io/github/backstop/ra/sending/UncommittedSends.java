// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import io.github.backstop.common.log.Counted;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Rule;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts for each application what it has sent on transacted sessions, and neither committed nor rolled back. Nothing
 * announces that a session will never be closed, so its sends count once they are overdue or it has been collected.
 * Thread safe.
 */
public final class UncommittedSends {
    public static final UncommittedSends SHARED = new UncommittedSends();

    private static final Duration FIRST_COMMIT_DUE = Duration.ofSeconds(10);
    /** A session that has committed before may well be a long job's. */
    private static final Duration LATER_COMMIT_DUE = Duration.ofMinutes(5);
    /** The adapter does not hear of a redeployment that has fixed the application. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private record Count(long messages, Instant last) {
        Count plus(Count other) {
            return new Count(messages + other.messages, Collections.max(List.of(last, other.last)));
        }
    }

    private final Set<Tally> open = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private final Map<String, Count> lost = new ConcurrentHashMap<>();

    private UncommittedSends() { }

    /** The sends of one local transaction. */
    public final class Tally extends WeakReference<Object> {
        private final String application;
        private final Instant due;
        private final AtomicLong messages = new AtomicLong();
        private volatile Instant last = Instant.now();

        private Tally(Object session, String application, Duration limit) {
            super(session, collected);
            this.application = application;
            due = last.plus(limit);
        }

        public void add() {
            last = Instant.now();
            messages.incrementAndGet();
        }

        /** The application knows what has become of these sends. */
        public void settle() {
            open.remove(this);
        }

        /** They were rolled back, and the application may take them for sent. */
        public void lose() {
            if (open.remove(this)) {
                DeliveryEnd.unlessBeanFails(this::countAsLost);
            }
        }

        private void countAsLost() {
            lost.merge(application, count(), Count::plus);
        }

        private Count count() {
            return new Count(messages.get(), last);
        }
    }

    /**
     * Begins to count for a local transaction.
     *
     * @param session      what the application needs in order to commit
     * @param hasCompleted whether the session has committed or rolled back before
     */
    public Tally begin(Object session, String application, boolean hasCompleted) {
        countCollected();
        Tally tally = new Tally(session, application, hasCompleted ? LATER_COMMIT_DUE : FIRST_COMMIT_DUE);
        open.add(tally);
        return tally;
    }

    private void countCollected() {
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            if (gone instanceof Tally tally && open.remove(tally)) {
                tally.countAsLost();
            }
        }
    }

    /** Returns one finding for each application that has lost sends, or is late with a commit. */
    public List<Finding> findings(Instant now) {
        countCollected();
        Map<String, Count> counts = new TreeMap<>(lost);
        counts.values().removeIf(count -> count.last().plus(REMEMBERED).isBefore(now));
        for (Tally tally : open) {
            if (tally.due.isBefore(now)) {
                counts.merge(tally.application, tally.count(), Count::plus);
            }
        }
        List<Finding> found = new ArrayList<>();
        counts.forEach((application, count) -> found.add(Rule.UNCOMMITTED_SENDS.of("application " + application,
                "it has sent " + Counted.messages(count.messages()) + " on transacted sessions without a commit or a "
                        + "rollback, the last at " + count.last().truncatedTo(ChronoUnit.SECONDS)
                        + ". No receiver gets such a message",
                "outside a global transaction, call commit or rollback, or create the session with transacted=false")));
        return found;
    }
}
