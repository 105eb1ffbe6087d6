// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ScannedMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Browses one queue that is not in the index. It keeps only its hits, and names whatever it leaves out. */
abstract class QueuePass {
    static final int MOST_READ = 100_000;
    static final int MOST_HITS = 100;
    /** Behind a wrapped adapter the depth is what a browse shows, and ActiveMQ Classic may end one here. */
    private static final int SHORTEST_BROWSE = 400;

    final Search search;
    /** The port through which the queue is read. */
    final PortQueues reader;
    final String queue;
    final int depth;
    private final QueueSession session;
    private final List<String> unsearched = new ArrayList<>();
    private int unsearchedCount;
    private int hits;

    /** Throws PortRefusedException if the queue cannot be opened. */
    QueuePass(Search search, PortQueues reader, QueueSession session, String queue) {
        this.search = search;
        this.reader = reader;
        this.session = session;
        this.queue = queue;
        depth = session.depth(queue);
        search.expect(Math.min(depth, MOST_READ));
    }

    /** Calls {@link #found} or {@link #leaveOut} for the messages that call for it. */
    abstract void examine(List<ScannedMessage> batch);

    void run() {
        session.seek(queue, "");
        int read = 0;
        // Twice the depth allows for arrivals of higher priority, yet ends on a queue that keeps filling.
        while (read < 2L * depth && hits <= MOST_HITS && search.isRunning()) {
            List<ScannedMessage> batch = session.scan(queue, search.content());
            if (batch.isEmpty()) {
                break;
            } else if (read >= MOST_READ) {
                nameTheRest(MOST_READ);
                break;
            }
            search.exceptions().load(batch);
            examine(batch);
            search.countOthers(batch.size());
            read += batch.size();
        }
        if (hits > MOST_HITS) {
            search.unread("More than " + MOST_HITS + " messages match on " + queue + ", so the rest of it was not "
                    + "searched. Give a longer text.");
        } else if (reader.route().wrapped() && depth >= SHORTEST_BROWSE) {
            nameTheRest(depth);
        }
        if (unsearchedCount > 0) {
            search.unread("On " + queue + ", the search left out " + Counted.messages(unsearchedCount)
                    + " that it cannot read whole: " + String.join(", ", unsearched)
                    + (unsearchedCount > unsearched.size() ? ", and more." : "."));
        }
    }

    private void nameTheRest(int read) {
        search.unread(String.format(Locale.ROOT, "Only the first %,d messages of %s were searched. There may be more.",
                read, queue));
    }

    /** @param hidden whether the privacy file hides the message, so that a match would confirm a guess at its body */
    boolean matches(ScannedMessage message, boolean hidden) {
        ExceptionSearch exceptions = search.exceptions();
        boolean inMessage = hidden ? IdSearch.matches(message.name(), search.content().text())
                : message.matches() && !exceptions.wouldReveal(message);
        return inMessage || search.namesByEarlierId(message) || exceptions.matches(message);
    }

    void found(SearchHit hit, ScannedMessage message, boolean hidden) {
        if (++hits <= MOST_HITS) {
            search.found(hit.sent(time(message.time()), hidden ? "" : Cause.cut(message.correlationId())));
        }
    }

    void leaveOut(ScannedMessage message) {
        if (++unsearchedCount <= Search.MOST_NAMED) {
            unsearched.add(message.name());
        }
    }

    static Optional<Instant> expiry(ScannedMessage message) {
        return time(message.expiresAt());
    }

    private static Optional<Instant> time(long millis) {
        return millis > 0 ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }
}
