// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.jdbc.internal.ScanResult.Status;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;

/**
 * Tries for one account the scan that recovery will need. It uses the driver's own connection and drops the list, so
 * it changes no evidence and no branch. It never repeats a refused login, which could lock the account.
 */
final class TrialScan {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    /**
     * 08004 is a rejection, as of a wrong password on Derby. 57P is PostgreSQL's start or shutdown, and 53300 its limit
     * on connections.
     */
    private static final String UNREACHABLE = "(?!08004)08...|57P0[123]|53300";
    private static final int MOST_CAUSES = 20;

    private final LongSupplier nanoTime;
    private final Duration timeLimit;

    // guarded by this
    /** The last accepted login; null after a refusal. */
    private Login usable;
    private ScanResult whyNone = new ScanResult(Status.NOT_CHECKED, "no login has worked yet");
    private CompletableFuture<ScanResult> latest;
    private long startedAt;
    /** Whether a scan's thread is still out, with no sign since that the database answers. */
    private boolean unanswered;

    TrialScan(LongSupplier nanoTime, Duration timeLimit) {
        this.nanoTime = nanoTime;
        this.timeLimit = timeLimit;
    }

    synchronized void loginWorked(Login login) {
        usable = login;
        unanswered = false;
    }

    synchronized void loginFailed(Login login, SQLException failure) {
        if (!isUnreachable(failure)) {
            usable = null;
            latest = null; // it may hold this refusal, which ends with the next login
            whyNone = failed(Status.LOGIN_REFUSED, login, failure);
        } else if (whyNone.status() != Status.LOGIN_REFUSED) {
            whyNone = failed(Status.NOT_CHECKED, login, failure);
        }
    }

    private static ScanResult failed(Status status, Login login, Throwable failure) {
        return new ScanResult(status, SafeText.line("its last login failed: " + login.reason(failure)));
    }

    /** Starts a scan if one is due. */
    synchronized void start() {
        Login login = usable;
        if (login != null && (latest == null || (!unanswered && nanoTime.getAsLong() - startedAt >= INTERVAL_NANOS))) {
            startedAt = nanoTime.getAsLong();
            unanswered = true;
            // Only a copy times out: a task whose future is complete never runs, and would stay unanswered.
            latest = CompletableFuture.supplyAsync(() -> run(login), TrialScan::startThread).copy().completeOnTimeout(
                    new ScanResult(Status.DOWN, "no answer within " + timeLimit.toSeconds() + " s"),
                    timeLimit.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Returns within the time limit. */
    ScanResult await() {
        CompletableFuture<ScanResult> result;
        synchronized (this) {
            if (usable == null) {
                return whyNone;
            }
            start();
            result = latest;
        }
        return result.join();
    }

    /** It must not inherit the caller's transaction or class loader. */
    private static void startThread(Runnable task) {
        Thread thread = new Thread(null, task, "Backstop database check", 0, false);
        thread.setContextClassLoader(TrialScan.class.getClassLoader());
        thread.setDaemon(true);
        thread.start();
    }

    private ScanResult run(Login login) {
        try {
            XAConnection connection = login.connect();
            try {
                return scan(login, connection);
            } finally {
                XaCalls.close(connection);
            }
        } catch (SQLException | RuntimeException | LinkageError e) {
            synchronized (this) {
                return usable == null ? whyNone : failed(isUnreachable(e) ? Status.DOWN : Status.NOT_CHECKED, login, e);
            }
        } finally {
            synchronized (this) {
                unanswered = false;
            }
        }
    }

    private ScanResult scan(Login login, XAConnection connection) throws SQLException {
        Connection handle = connection.getConnection();
        try {
            handle.setNetworkTimeout(Runnable::run, (int) timeLimit.toMillis());
        } catch (SQLException | RuntimeException | LinkageError unsupported) {
            // the result has its own time limit; this one would only free the thread
        }
        try {
            XaCalls.scan(connection.getXAResource());
            return new ScanResult(Status.WORKS, "");
        } catch (XAException e) {
            // drivers give the same XA code for a missing grant and a lost connection
            return new ScanResult(!isUnreachable(e) && handle.isValid((int) timeLimit.toSeconds()) ? Status.REFUSED
                    : Status.DOWN, SafeText.line(login.reason(e)));
        }
    }

    /** Any other failure counts as a refusal, because drivers share no state for a wrong password. */
    private static boolean isUnreachable(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES)
                .anyMatch(cause -> cause instanceof IOException || cause instanceof SQLRecoverableException
                        || cause instanceof SQLTimeoutException || (cause instanceof SQLException sql
                        && Objects.toString(sql.getSQLState()).matches(UNREACHABLE)));
    }
}
