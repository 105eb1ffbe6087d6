// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;

/**
 * Keeps a search and its row in step. The server with the lease reads the queues and publishes what it finds. Any
 * other that is asked for the search copies that, and takes over when the lease expires.
 */
final class SharedSearch {
    private static final Duration POLL = Duration.ofMillis(200);

    private final String owner = UUID.randomUUID().toString();
    private final StoredSearches stored;
    private final Search search;
    private final Runnable startReading;

    SharedSearch(StoredSearches stored, Search search, Runnable startReading) {
        this.stored = stored;
        this.search = search;
        this.startReading = startReading;
    }

    /** Stores a new search. Throws while the database is down. */
    void create(String queryHash, Requester requester) {
        stored.create(search.progress().id(), queryHash, requester, owner);
    }

    /** Runs until the search has ended. */
    void lead() {
        search.collectMatches();
        startReading.run();
        List<StoredSearches.Match> unsent = new ArrayList<>();
        SearchProgress progress;
        do {
            search.await(POLL);
            progress = search.progress();
            unsent.addAll(search.newMatches());
            try {
                if (search.isAbandoned()) {
                    return;
                } else if (!stored.publish(progress, unsent, owner)) {
                    // If another server has taken over, this one still finishes for those who ask here.
                    stored.find(progress.id()).filter(row -> row.progress().state() == JobState.CANCELLED)
                            .ifPresent(row -> search.end(JobState.CANCELLED, ""));
                }
                unsent.clear();
            } catch (JournalUnavailableException down) {
                // The next round tries again. After the last, the lease expires and another server takes over.
            }
        } while (progress.state() == JobState.RUNNING && !Thread.currentThread().isInterrupted());
    }

    /** Runs until the search has ended, or this server reads the queues without the database. */
    void follow() {
        String id = search.progress().id();
        search.awaitIndex();
        try {
            for (long last = 0; search.isRunning() && !Thread.currentThread().isInterrupted(); search.await(POLL)) {
                StoredSearches.News news = stored.since(id, last).orElseThrow();
                last = news.last();
                search.copy(news.row().progress(), news.matches());
                if (news.row().expired() && stored.takeOver(id, owner)) {
                    lead();
                }
            }
        } catch (JournalUnavailableException | NoSuchElementException lost) {
            startReading.run();
        }
    }
}
