// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.console.failures.index.FailuresMessage;
import io.github.backstop.console.failures.index.IndexFilter;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.index.MessageIndex;
import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.console.failures.queues.ContentFilter;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.failures.queues.QueueSession;
import io.github.backstop.console.failures.queues.ScannedMessage;
import io.github.backstop.console.failures.queues.SessionGroup;
import io.github.backstop.console.jmx.PortRefusedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One pass over the queues for a property or for text. It keeps one bit per row. */
final class Search {
    private static final Duration POLL = Duration.ofMillis(100);
    /** Long enough for whoever polls to see the end before the same query starts another search. */
    private static final Duration RESULT_KEPT = Duration.ofSeconds(15);

    private final String id = UUID.randomUUID().toString();
    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private final Indexer indexer;
    private final MessageIndex index;
    private final ContentFilter content;
    private final ExceptionSearch exceptions;
    // guarded by this
    private final BitSet matches = new BitSet();
    private JobState state = JobState.RUNNING;
    private long scanned;
    private long total;
    private int arrivals;
    private String problem = "";
    private Instant ended = Instant.MIN;

    Search(Indexer indexer, ContentFilter content, ExceptionSearch exceptions) {
        this.exceptions = exceptions;
        this.indexer = indexer;
        this.content = content;
        index = indexer.index();
    }

    void run(PortDirectory ports, Supplier<IndexFilter> filter) {
        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            Future<?> refreshed = indexer.requestRefresh();
            while (isRunning() && !refreshed.isDone()) {
                Indexer.await(refreshed, POLL);
            }
            List<String> unread = new ArrayList<>();
            for (TrackedQueue queue : begin(filter)) {
                try {
                    scan(queue, sessions);
                } catch (PortRefusedException e) {
                    unread.add("Cannot search " + queue.queue().name() + ": " + e.getMessage() + ".");
                }
            }
            end(unread.isEmpty() ? JobState.DONE : JobState.FAILED,
                    (String.join(" ", unread) + " " + exceptions.problem()).strip());
        } catch (RuntimeException e) {
            end(JobState.FAILED, FailuresMessage.report("a search", e));
        } finally {
            end(JobState.FAILED, "The search ended unexpectedly. See the server's log.");
        }
    }

    private synchronized List<TrackedQueue> begin(Supplier<IndexFilter> filter) {
        arrivals = index.arrivals();
        BitSet candidates = index.select(filter.get());
        List<TrackedQueue> queues = indexer.queues().stream()
                .filter(queue -> index.onQueue(queue.queue().key()).intersects(candidates)).toList();
        total = queues.stream().mapToLong(TrackedQueue::size).sum();
        return queues;
    }

    private void scan(TrackedQueue queue, SessionGroup sessions) {
        QueueSession session = sessions.of(queue.reader().route());
        boolean hasText = !content.text().isEmpty();
        boolean textOnly = content.property().isEmpty() && content.body().isEmpty();
        read(queue, session, content, batch -> {
            count(batch.size());
            batch.stream().filter(message -> message.matches() && !exceptions.wouldReveal(message))
                    .forEach(message -> add(queue, message, row -> true));
            if (textOnly) {
                addByException(queue, batch);
            }
        });
        if (hasText && !textOnly) {
            // The adapter gives one answer for all conditions, so ask which messages meet the others.
            read(queue, session, new ContentFilter(content.property(), content.body(), "", false),
                    batch -> addByException(queue, batch.stream().filter(ScannedMessage::matches).toList()));
        }
    }

    private void read(TrackedQueue queue, QueueSession session, ContentFilter filter,
            Consumer<List<ScannedMessage>> each) {
        session.seek(queue.readerName(), "");
        // Twice the depth allows for arrivals of higher priority, yet ends on a queue that keeps filling.
        for (long left = 2L * session.depth(queue.readerName()); left > 0 && isRunning();) {
            List<ScannedMessage> batch = session.scan(queue.readerName(), filter);
            each.accept(batch);
            left = batch.isEmpty() ? 0 : left - batch.size();
        }
    }

    private void addByException(TrackedQueue queue, List<ScannedMessage> batch) {
        exceptions.load(batch);
        batch.forEach(message -> add(queue, message,
                number -> index.get(number).filter(row -> exceptions.matches(message, row.message())).isPresent()));
    }

    private synchronized void count(int messages) {
        scanned += isRunning() ? messages : 0;
    }

    private synchronized void add(TrackedQueue queue, ScannedMessage message, Predicate<Integer> condition) {
        if (isRunning()) {
            index.numberOf(queue.queue().key(), message.name()).filter(condition).ifPresent(matches::set);
        }
    }

    synchronized void end(JobState how, String why) {
        if (isRunning()) {
            state = how;
            problem = why;
            ended = indexer.now();
            completion.complete(null);
        }
    }

    void await(Duration timeout) {
        Indexer.await(completion, timeout);
    }

    synchronized boolean isRunning() {
        return state == JobState.RUNNING;
    }

    boolean isFor(MessageIndex current) {
        return index == current;
    }

    synchronized boolean isRecent() {
        return indexer.now().isBefore(ended.plus(RESULT_KEPT));
    }

    /** Returns whether another search would find nothing more. */
    synchronized boolean isUpToDate() {
        return isRunning() || (state == JobState.DONE && problem.isEmpty() && arrivals == index.arrivals());
    }

    synchronized BitSet matches() {
        return (BitSet) matches.clone();
    }

    synchronized SearchProgress progress() {
        return new SearchProgress(id, state, scanned, state == JobState.DONE ? scanned : Math.max(scanned, total),
                problem);
    }
}
