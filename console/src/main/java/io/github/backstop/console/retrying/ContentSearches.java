// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.retrying;

import io.github.backstop.console.retrying.RetryingMessages.Found;
import io.github.backstop.fleet.internal.member.Fleet;
import io.github.backstop.fleet.internal.member.FleetPort;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs each {@link ContentSearch} in the background, and keeps its result for the page that polls. Thread safe. */
public final class ContentSearches {

    private static final int MAX_RUNNING_PER_ROLE = 4;
    private static final int MAX_KEPT = 32;
    private static final Duration SHORT_SEARCH = Duration.ofMillis(300);
    private static final Duration KEPT = ContentSearch.TIME_LIMIT.multipliedBy(2);

    private record Key(String port, String text, boolean operator) { }

    private record Run(CompletableFuture<Found> result, long startNanos) {

        boolean isOld() {
            return System.nanoTime() - startNanos > KEPT.toNanos();
        }
    }

    private final Executor threads;
    private final Map<Key, Run> runs = new LinkedHashMap<>(); // guarded by this

    public ContentSearches(Executor threads) {
        this.threads = threads;
    }

    /** @param port empty for all */
    public Found find(Fleet fleet, String port, String text, boolean operator) {
        List<FleetPort> ports = new RetryingMessages(fleet).ports(port);
        if (ports.isEmpty()) {
            return Found.NOTHING;
        }
        return runOf(new Key(port, text, operator), () -> new ContentSearch(fleet, text, operator).run(ports))
                .map(ContentSearches::resultSoFar).orElse(unread("Too many searches are running"));
    }

    private synchronized Optional<Run> runOf(Key key, Supplier<Found> search) {
        runs.values().removeIf(run -> run.result().isDone() && (run.isOld() || runs.size() > MAX_KEPT));
        long running = runs.entrySet().stream()
                .filter(run -> run.getKey().operator() == key.operator() && !run.getValue().result().isDone()).count();
        if (!runs.containsKey(key) && running < MAX_RUNNING_PER_ROLE) {
            runs.put(key, new Run(CompletableFuture.supplyAsync(search, threads), System.nanoTime()));
        }
        return Optional.ofNullable(runs.get(key));
    }

    private static Found resultSoFar(Run run) {
        Found meanwhile = run.isOld() ? unread("A queue manager does not answer")
                : new Found(List.of(), List.of(), true);
        try {
            return run.result().get(SHORT_SEARCH.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the search of retrying messages has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return meanwhile;
        } catch (TimeoutException e) {
            return meanwhile;
        }
    }

    private static Found unread(String why) {
        return new Found(List.of(), List.of(why + ", so only ids and exceptions were searched."), false);
    }
}
