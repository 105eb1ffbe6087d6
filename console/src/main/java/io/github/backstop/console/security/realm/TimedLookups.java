// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import io.github.backstop.common.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Limits how long a request waits for a store. A pool or a driver can block far beyond a query's timeout. */
final class TimedLookups {

    static final int MAX_THREADS = 8;

    private final Semaphore threads = new Semaphore(MAX_THREADS);
    private final Duration limit;

    TimedLookups(Duration limit) {
        this.limit = limit;
    }

    Optional<List<String>> groupsOf(UserStore store, String user) throws RealmUnavailableException {
        long deadline = System.nanoTime() + limit.toNanos();
        FutureTask<Optional<List<String>>> lookup = new FutureTask<>(() -> {
            try {
                return store.groupsOf(user);
            } finally {
                threads.release();
            }
        });
        try {
            if (!threads.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new RealmUnavailableException(MAX_THREADS + " earlier look-ups still have no answer");
            }
            // a new thread inherits the request's class loader and java:app names
            DaemonThreads.inheriting("backstop-user-lookup", lookup).start();
            return lookup.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            // not interrupted, which would close an embedded database's file
            throw new RealmUnavailableException("no answer within " + limit.toSeconds() + " s");
        } catch (ExecutionException failed) {
            throw new RealmUnavailableException(failed.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RealmUnavailableException(e);
        }
    }
}
