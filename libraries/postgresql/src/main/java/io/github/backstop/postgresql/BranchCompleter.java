// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;

/**
 * Retries the unfinished decisions for one database, on a thread that lives only as long as there are any. It never
 * touches a branch for which it holds no decision. Data sources share it, because recovery has one of its own.
 */
final class BranchCompleter {
    private static final Map<String, BranchCompleter> BY_DATABASE = new ConcurrentHashMap<>();
    private static final long RETRY_SECONDS = 1;
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final String database;
    /** The last that worked for each user, since only its owner may finish a branch. */
    private final Map<String, Login> logins = new ConcurrentHashMap<>();
    private final Semaphore wakeUp = new Semaphore(0);

    // guarded by this
    private final Map<BranchId, Completion> completions = new LinkedHashMap<>();
    /** Commits whose success the transaction manager has not heard of. */
    private final Set<BranchId> unacknowledged = new HashSet<>();
    private final Set<Source> resumed = new HashSet<>();
    private boolean retrying;
    private long nextWarning;

    private record Source(DecisionFiles files, String user) { }

    private BranchCompleter(String database) {
        this.database = database;
    }

    /** Returns the completer for a login that has just worked, and resumes what was saved for it before a restart. */
    static BranchCompleter of(Login login) {
        BranchCompleter completer = BY_DATABASE.computeIfAbsent(login.database(), BranchCompleter::new);
        completer.resume(login);
        return completer;
    }

    private synchronized void resume(Login login) {
        logins.put(login.userName(), login);
        if (resumed.add(new Source(login.files(), login.userName()))) {
            for (Decision saved : login.files().load()) {
                if (saved.database().equals(database) && saved.user().equals(login.userName())
                        && !completions.containsKey(saved.branch())) {
                    add(saved, login.files(), saved.outcome() == Outcome.COMMIT ? Backend.NONE : Backend.UNKNOWN);
                }
            }
        }
    }

    /** Saves the decision and starts on it, unless that has happened before. */
    synchronized Completion takeOver(BranchId branch, Outcome outcome, Login login, Backend backend) {
        Completion known = completions.get(branch);
        if (known != null) {
            return known;
        }
        Decision decision = new Decision(branch, outcome, database, login.userName());
        login.files().save(decision);
        return add(decision, login.files(), backend);
    }

    private Completion add(Decision decision, DecisionFiles files, Backend backend) {
        Completion completion = new Completion(decision, files, backend);
        completions.put(decision.branch(), completion);
        if (decision.outcome() == Outcome.COMMIT) {
            unacknowledged.add(decision.branch());
        }
        if (retrying) {
            wakeUp.release();
        } else {
            nextWarning = System.nanoTime();
            // it must not inherit the transaction or the class loader of the application that happens to call
            Thread thread = new Thread(null, this::retry, "Backstop PostgreSQL completer", 0, false);
            thread.setContextClassLoader(BranchCompleter.class.getClassLoader());
            thread.setDaemon(true);
            thread.start();
            retrying = true;
        }
        return completion;
    }

    synchronized boolean holds(BranchId branch, Outcome outcome) {
        Completion known = completions.get(branch);
        return known != null && known.decision().outcome() == outcome;
    }

    /** Recovery must list these even when they are finished: WildFly keeps its record until it has seen them. */
    synchronized List<BranchId> unacknowledged() {
        return List.copyOf(unacknowledged);
    }

    synchronized void acknowledge(BranchId branch) {
        if (unacknowledged.remove(branch)) {
            dropFinished();
        }
    }

    private void dropFinished() {
        completions.values().removeIf(completion -> completion.isFinished()
                && !unacknowledged.contains(completion.decision().branch()));
    }

    /** An empty result ends the thread. */
    private synchronized List<Completion> unfinished() {
        dropFinished();
        List<Completion> left = completions.values().stream().filter(completion -> !completion.isFinished()).toList();
        retrying = !left.isEmpty();
        return left;
    }

    private void retry() {
        for (List<Completion> left = unfinished(); !left.isEmpty(); left = unfinished()) {
            left.stream().collect(Collectors.groupingBy(completion -> completion.decision().user()))
                    .forEach((user, ofUser) -> attempt(logins.get(user), ofUser));
            try {
                if (!left.stream().allMatch(Completion::isFinished)
                        && wakeUp.tryAcquire(RETRY_SECONDS, TimeUnit.SECONDS)) {
                    wakeUp.drainPermits();
                }
            } catch (InterruptedException e) {
                // ending here would leave the rows locked
            }
        }
    }

    private void attempt(Login login, List<Completion> ofUser) {
        try (Connection connection = login.connect()) {
            for (Completion completion : ofUser) {
                try {
                    completion.attempt(connection);
                } catch (SQLException | XAException e) {
                    failed(completion, e);
                }
            }
        } catch (SQLException | RuntimeException | OutOfMemoryError e) {
            ofUser.forEach(completion -> failed(completion, e));
        }
    }

    private synchronized void failed(Completion completion, Throwable cause) {
        if (!completion.isFinished() && System.nanoTime() - nextWarning >= 0) {
            nextWarning = System.nanoTime() + WARNING_NANOS;
            LogMessage.PENDING.log(database, completions.values().stream().filter(one -> !one.isFinished()).count(),
                    completion.decision().branch(), LogMessage.reason(cause));
        }
        completion.failed();
    }
}
