// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.LoginTable;
import io.github.backstop.fleet.journal.LoginTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The logins of all servers. While the database is down or hangs, this server goes on with those that it has seen or
 * begun, and writes its changes later: an operator must still be able to stop a port. Thread safe.
 */
final class LoginStore implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int MAX_LOGINS = 10_000;

    /** What the database has yet to hear. */
    private enum Unsent { NOTHING, NEW, CHANGED, ENDED }

    private record Local(Row row, Unsent unsent) { }

    private final LoginTable table;
    private final InstantSource clock;
    /** Least recently used first. Guarded by this. */
    private final Map<String, Local> local = new LinkedHashMap<>(16, 0.75f, true);
    /** One thread, so that a database that hangs holds no request's thread, and changes keep their order. */
    private final ExecutorService worker = Executors.newSingleThreadExecutor(
            task -> DaemonThreads.detached("backstop-logins", task));
    private volatile boolean hangs;
    private volatile boolean reachable;

    LoginStore(LoginTable table, InstantSource clock) {
        this.table = table;
        this.clock = clock;
    }

    Optional<Row> find(String id) {
        reachable = ask(() -> {
            Optional<Row> stored = table.find(id);
            adopt(id, stored);
            return stored;
        }).isPresent();
        synchronized (this) {
            return Optional.ofNullable(local.get(id)).filter(known -> known.unsent() != Unsent.ENDED).map(Local::row)
                    .filter(row -> row.expires().isAfter(clock.instant()));
        }
    }

    /** Returns whether the database answered the last {@link #find}. */
    boolean isReachable() {
        return reachable;
    }

    /** Asks the database now. */
    boolean answers() {
        return ask(() -> table.find("")).isPresent();
    }

    void add(Row row) {
        keep(new Local(row, Unsent.NEW));
        ask(() -> true);
    }

    /** Returns false if the login has ended, or another request has stored this version first. */
    boolean update(Row row) {
        Optional<Boolean> stored = ask(() -> table.update(row));
        synchronized (this) {
            Local known = local.get(row.id());
            boolean open = known != null && known.unsent() != Unsent.ENDED && known.row().version() < row.version();
            if (open && stored.orElse(true)) {
                keep(new Local(row, stored.isPresent() ? Unsent.NOTHING
                        : known.unsent() == Unsent.NEW ? Unsent.NEW : Unsent.CHANGED));
            }
            return stored.orElse(open);
        }
    }

    void remove(Row row) {
        keep(new Local(row, Unsent.ENDED));
        ask(() -> true);
    }

    private synchronized void adopt(String id, Optional<Row> stored) {
        Local known = local.get(id);
        if (known == null || known.unsent() == Unsent.NOTHING) {
            stored.ifPresentOrElse(row -> keep(new Local(row, Unsent.NOTHING)), () -> local.remove(id));
        }
    }

    private synchronized void keep(Local login) {
        local.put(login.row().id(), login);
        if (local.size() > MAX_LOGINS) {
            local.remove(local.keySet().iterator().next());
        }
    }

    private void sendChanges() {
        List<Local> changes = new ArrayList<>();
        synchronized (this) {
            // another server may have prolonged a login, so a logout is kept until none could be left
            Instant over = clock.instant().minus(StoredLogin.LONGEST);
            local.values().removeIf(login -> login.row().expires().isBefore(over));
            local.values().stream().filter(login -> login.unsent() != Unsent.NOTHING).forEach(changes::add);
        }
        for (Local change : changes) {
            switch (change.unsent()) {
                case NEW -> table.add(change.row(), clock.instant());
                case CHANGED -> table.update(change.row());
                default -> table.remove(change.row().id());
            }
            sent(change);
        }
    }

    private synchronized void sent(Local change) {
        if (change.unsent() == Unsent.ENDED) {
            local.remove(change.row().id(), change);
        } else {
            local.replace(change.row().id(), change, new Local(change.row(), Unsent.NOTHING));
        }
    }

    /** Sends what has changed, and then the question. Empty if the database does not answer. */
    private <T> Optional<T> ask(Callable<T> question) {
        if (hangs) {
            return Optional.empty();
        }
        Future<T> answer = worker.submit(() -> {
            sendChanges();
            return question.call();
        });
        try {
            return Optional.of(answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException late) {
            answer.cancel(false);
            hangs = true;
            worker.execute(() -> hangs = false);
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof JournalUnavailableException)) { // the journal logs its own outages
                throw new IllegalStateException("cannot use the stored logins", failed.getCause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        worker.shutdown();
    }
}
