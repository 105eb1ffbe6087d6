// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.index.IndexFilter;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.queues.ContentFilter;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.journal.Journal;
import io.github.backstop.console.journal.OperatorAction;
import io.github.backstop.console.privacy.ViewerLimit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Running and recent searches, by user and query, so that a search's URL needs no id. Guarded by this. */
public final class Searches implements AutoCloseable {
    private static final int MAX_RUNNING_PER_ROLE = 4;
    private static final int MAX_KEPT = 32;

    private record Key(MessageQuery query, Requester requester) {
    }

    private final Indexer indexer;
    private final PortDirectory ports;
    private final Journal journal;
    private final Executor threads;
    private final Map<Key, Search> searches = new LinkedHashMap<>(MAX_KEPT, 1, true);

    public Searches(Indexer indexer, PortDirectory ports, Journal journal, Executor threads) {
        this.indexer = indexer;
        this.ports = ports;
        this.journal = journal;
        this.threads = threads;
    }

    /** Returns the earlier search if it is up to date or {@code reusable}, and otherwise starts one. */
    synchronized Search of(MessageQuery query, Requester requester, Supplier<IndexFilter> filter,
            Predicate<Search> reusable) {
        if (!query.body().isEmpty()) {
            requester.requireOperator("search message bodies");
        }
        boolean limited = ViewerLimit.appliesTo(requester.operator());
        if (limited && ViewerLimit.isExceptionText(query.property().split("=", 2)[0])) {
            requester.requireOperator("search exception texts");
        }
        Key key = new Key(query, requester);
        Search known = searches.get(key);
        if (known != null && known.isFor(indexer.index()) && (known.isUpToDate() || reusable.test(known))) {
            return known;
        }
        makeRoom(requester);
        boolean textInBody = requester.operator() && !query.text().isEmpty();
        if (textInBody || !query.body().isEmpty()) {
            // The text may itself be confidential, and viewers can read the audit.
            journal.audit(new OperatorAction(requester.name(), query.port(), "", "searched message bodies", List.of()));
        }
        Search search = new Search(indexer, new ContentFilter(query.property(), query.body(), query.text(), textInBody),
                new ExceptionSearch(journal, query.text(), limited));
        threads.execute(() -> search.run(ports, filter));
        searches.put(key, search);
        return search;
    }

    private void makeRoom(Requester requester) {
        if (searches.entrySet().stream().filter(entry -> entry.getValue().isRunning()
                && entry.getKey().requester().operator() == requester.operator()).count() >= MAX_RUNNING_PER_ROLE) {
            throw new PortRefusedException(MAX_RUNNING_PER_ROLE + " searches are running. Wait, or cancel one.");
        }
        searches.values().removeIf(search -> searches.size() >= MAX_KEPT && !search.isRunning());
    }

    synchronized void forgetFinished() {
        searches.values().removeIf(search -> !search.isRunning());
    }

    synchronized void cancel(String id, Requester requester) {
        Map.Entry<Key, Search> found = searches.entrySet().stream()
                .filter(entry -> entry.getValue().progress().id().equals(id)).findFirst()
                .orElseThrow(() -> new NoSuchElementException("This server has no search " + id + "."));
        if (!found.getKey().requester().equals(requester)) {
            requester.requireOperator("cancel another user's search");
        }
        found.getValue().end(JobState.CANCELLED, "");
    }

    @Override
    public synchronized void close() {
        searches.values().forEach(search -> search.end(JobState.CANCELLED, ""));
    }
}
