// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.index.IndexFilter;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.management.ContentFilter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Running and recent searches, by user and query, so that a search's URL needs no id. Guarded by this. */
public final class Searches implements AutoCloseable {
    private static final int MAX_RUNNING_PER_ROLE = 4;
    private static final int MAX_KEPT = 32;

    /** @param everywhere whether it also covers the input and trash queues */
    private record Key(MessageQuery query, Requester requester, boolean everywhere) {
    }

    private final Indexer indexer;
    private final PortDirectory ports;
    private final Journal journal;
    private final Executor threads;
    private final Supplier<TrashContents> trash;
    private final Supplier<JobActivity> jobs;
    /** Empty with the embedded database, which no other server reads. */
    private final Optional<StoredSearches> stored;
    private final Map<Key, Search> searches = new LinkedHashMap<>(MAX_KEPT, 1, true);

    public Searches(Indexer indexer, PortDirectory ports, Journal journal, Executor threads,
            Supplier<TrashContents> trash, Supplier<JobActivity> jobs) {
        this.indexer = indexer;
        this.ports = ports;
        this.journal = journal;
        this.threads = threads;
        this.trash = trash;
        this.jobs = jobs;
        stored = Optional.of(journal.database()).filter(SharedDatabase::isShared).map(StoredSearches::new);
    }

    /** Returns the earlier search if it is up to date or {@code reusable}, and otherwise starts one. */
    synchronized Search of(MessageQuery query, Requester requester, Supplier<IndexFilter> filter,
            Predicate<KnownSearch> reusable) {
        if (!query.body().isEmpty()) {
            requester.requireOperator("search message bodies");
        }
        if (ViewerLimit.appliesTo(requester.operator())
                && ViewerLimit.isExceptionText(query.property().split("=", 2)[0])) {
            requester.requireOperator("search exception texts");
        }
        Key key = new Key(query, requester, false);
        Predicate<Search> current = known -> known.isUpToDate() || reusable.test(known);
        // After a search of all queues, a job on its failed messages need not read them again.
        return known(key).filter(current)
                .or(() -> known(new Key(query, requester, true))
                        .filter(wider -> wider.progress().state() == JobState.DONE).filter(current))
                .orElseGet(() -> start(key, reusable, search -> search.run(ports, filter)));
    }

    /** The same for a search of all queues, which is never up to date: nothing tells of a change on an input queue. */
    synchronized Search ofAllQueues(Fleet fleet, MessageQuery query, Requester requester, Supplier<IndexFilter> filter,
            Predicate<KnownSearch> reusable) {
        Key key = new Key(query, requester, true);
        return known(key).filter(known -> known.isRunning() || reusable.test(known))
                .orElseGet(() -> start(key, reusable, search -> search.run(ports, filter, new OtherQueues(search,
                        new OtherQueues.Services(fleet, ports, indexer, journal, trash.get(), jobs.get()),
                        query.port()))));
    }

    private Optional<Search> known(Key key) {
        return Optional.ofNullable(searches.get(key)).filter(known -> known.isFor(indexer.index()));
    }

    /** Follows another server's search if it can, and otherwise reads the queues. */
    private Search start(Key key, Predicate<KnownSearch> reusable, Consumer<Search> read) {
        MessageQuery query = key.query();
        Requester requester = key.requester();
        makeRoom(requester);
        String hash = hash(key);
        Optional<String> elsewhere = shared(table -> table.latest(hash))
                .filter(row -> row.progress().state() == JobState.RUNNING || reusable.test(row))
                .map(row -> row.progress().id())
                .filter(id -> known(key).filter(known -> known.progress().id().equals(id)).isEmpty());
        boolean textInBody = requester.operator() && !query.text().isEmpty();
        if (elsewhere.isEmpty() && (textInBody || !query.body().isEmpty())) {
            // The text may itself be confidential, and viewers can read the audit.
            journal.audit(new OperatorAction(requester.name(), query.port(), "", "searched message bodies", List.of()));
        }
        Search search = new Search(elsewhere.orElseGet(() -> UUID.randomUUID().toString()), indexer,
                new ContentFilter(query.property(), query.body(), query.text(), textInBody),
                new ExceptionSearch(journal, query.text(), ViewerLimit.appliesTo(requester.operator())));
        Runnable reading = () -> threads.execute(() -> read.accept(search));
        shared(table -> {
            SharedSearch link = new SharedSearch(table, search, reading);
            if (elsewhere.isEmpty()) {
                link.create(hash, requester);
            }
            return Optional.<Runnable>of(elsewhere.isEmpty() ? link::lead : link::follow);
        }).ifPresentOrElse(threads::execute, reading);
        searches.put(key, search);
        return search;
    }

    /** A query that covers just this server's ports may be shared only with a server that has the same ones. */
    private String hash(Key key) {
        String text = key + " " + (key.query().port().isEmpty() && !key.query().fleet() ? ports.names() : "");
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** While the database is down, each server searches for itself. */
    private <T> Optional<T> shared(Function<StoredSearches, Optional<T>> call) {
        try {
            return stored.flatMap(call);
        } catch (JournalUnavailableException down) {
            return Optional.empty();
        }
    }

    private void tellOthers(Consumer<StoredSearches> change) {
        shared(table -> {
            change.accept(table);
            return Optional.empty();
        });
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
        tellOthers(StoredSearches::forgetFinished);
    }

    synchronized void cancel(String id, Requester requester) {
        Optional<Map.Entry<Key, Search>> here = searches.entrySet().stream()
                .filter(entry -> entry.getValue().progress().id().equals(id)).findFirst();
        Requester starter = here.map(entry -> entry.getKey().requester())
                .or(() -> shared(table -> table.find(id)).map(StoredSearches.Row::requester))
                .orElseThrow(() -> new NoSuchElementException("This server has no search " + id + "."));
        if (!starter.name().equals(requester.name())) {
            requester.requireOperator("cancel another user's search");
        }
        tellOthers(table -> table.cancel(id));
        here.ifPresent(entry -> entry.getValue().end(JobState.CANCELLED, ""));
    }

    @Override
    public synchronized void close() {
        searches.values().forEach(Search::abandon);
    }
}
