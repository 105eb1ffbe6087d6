// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.FullHeap;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.journal.JournalQueue;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The one thread that writes this server's entries. No delivery ever waits for it. */
final class JournalWriter {

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SLOW = Duration.ofSeconds(10);
    /** How long the failure before a redelivery may take to be written by another server. */
    private static final Duration OTHER_WRITERS = Duration.ofSeconds(5);
    private static final int MOST_LOGGED_REASONS = 20;
    // Made in advance, because a full heap has no room for them.
    private static final Sentence STOPPED = new JournalUnavailableException("it has been stopped").sentence();
    private static final Sentence NO_MEMORY = new JournalUnavailableException("the server is out of memory").sentence();
    private static final Sentence NONE = Sentence.of("");

    private final JournalDatabase database;
    private final Backlog backlog;
    private final EntryInserts inserts;
    private final Retention retention;
    private final JournalQueue queue;
    private final FailureFeed feed;
    private final JournalSettings settings;
    private final Clock clock;
    private final Thread thread = DaemonThreads.inheriting("backstop-journal", this::run);
    private final Semaphore wakeUp = new Semaphore(0);
    private final AtomicReference<CountDownLatch> nextPass = new AtomicReference<>(new CountDownLatch(1));
    /** Those of the present outage, without their numbers, which can be durations or connection ids. */
    private final Set<String> loggedReasons = new HashSet<>();

    private volatile boolean stopping;
    private volatile Sentence failure = NONE;
    private volatile Instant busySince = Instant.MAX;
    private Instant nextCheck = Instant.MIN;
    private boolean announced;

    JournalWriter(JournalDatabase database, Backlog backlog, JournalQueue queue, JournalSettings settings,
            Clock clock) {
        this.queue = queue;
        this.settings = settings;
        feed = new FailureFeed(queue, !settings.dataSource().isEmpty());
        this.database = database;
        this.backlog = backlog;
        this.clock = clock;
        inserts = new EntryInserts(settings.server());
        retention = new Retention(database, settings, clock);
    }

    void start() {
        thread.start();
    }

    /** Returns why entries are not being written, or an empty sentence. */
    Sentence problem() {
        return isWriting() && busySince.isBefore(clock.instant().minus(SLOW))
                ? Sentence.of("The journal is slow: " + database.name() + " has not answered for over "
                        + SLOW.toSeconds() + " s")
                : failure;
    }

    private boolean isWriting() {
        return failure.equals(NONE);
    }

    /** Returns whether everything offered before the call was written in time. */
    boolean flush(Duration timeout) {
        CountDownLatch pass = nextPass.get();
        wakeUp.release();
        try {
            return !stopping && pass.await(timeout.toMillis(), TimeUnit.MILLISECONDS) && isWriting();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Writes what it can in the time, and spools the rest. */
    void stop(Duration timeout) {
        stopping = true;
        wakeUp.release();
        try {
            thread.join(timeout.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        queue.early().begin();
        backlog.close();
    }

    private void run() {
        try {
            FullHeap.retrying(this::writeUntilStopped).run();
        } finally {
            failure = STOPPED;
            Thread.interrupted(); // or H2 could not close its file
            database.close(new StoreException("it has been stopped"));
        }
    }

    private void writeUntilStopped() {
        try {
            while (!stopping) {
                pass();
                if (isWriting() && (feed.isReading() || retention.step())) {
                    continue;
                }
                Duration pause = isWriting() ? INTERVAL : RETRY_INTERVAL;
                if (wakeUp.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUp.drainPermits();
                }
            }
            pass();
        } catch (InterruptedException e) {
            // The server is ending its threads.
        }
    }

    private void pass() {
        CountDownLatch pass = nextPass.getAndSet(new CountDownLatch(1));
        try {
            busySince = clock.instant();
            if (!isWriting() || !busySince.isBefore(nextCheck)) {
                database.open();
                nextCheck = busySince.plus(CHECK_INTERVAL);
                writeBacklog();
                backlog.reportDrops();
            }
            writeBacklog();
            if (settings.enabled() && feed.isDue(clock.instant())) {
                database.write(connection -> {
                    feed.step(connection, clock.instant());
                    return null;
                });
            }
            if (feed.isComplete()) {
                queue.early().release();
            }
            if (!announced) {
                JournalMessage.AVAILABLE.log(database.name());
            }
            announced = true;
            failure = NONE;
            loggedReasons.clear();
        } catch (SQLException | RuntimeException | Error e) {
            if (e instanceof OutOfMemoryError) {
                failure = NO_MEMORY;
            }
            Sentence reason = new JournalUnavailableException(e).sentence();
            if (loggedReasons.size() < MOST_LOGGED_REASONS && loggedReasons.add(reason.whole().replaceAll("\\d", ""))) {
                JournalMessage.UNAVAILABLE.log(reason.whole());
            }
            announced = false;
            failure = reason;
            retention.step(); // a full database may need the room
        } finally {
            busySince = Instant.MAX;
            pass.countDown();
        }
    }

    /** Stops after what waited at its start, or a flood of failures would keep retention from ever running. */
    private void writeBacklog() throws SQLException {
        int left = backlog.size();
        while (left > 0) {
            Backlog.Batch batch = backlog.next();
            if (batch.entries().isEmpty()) {
                return;
            }
            busySince = clock.instant();
            EntryInserts.Written written = database.write(connection -> inserts.insert(connection, batch));
            retention.written(written.rows());
            backlog.written();
            written.unknown().stream().filter(this::mayBeEarly).forEach(commit -> queue.offer(commit.fields(), 0));
            left -= batch.entries().size();
        }
    }

    /** The failure before this commit, or the id of its copy, may still wait to be written on another server. */
    private boolean mayBeEarly(PendingEntry commit) {
        return !settings.dataSource().isEmpty() && (commit.deliveryCount() > 1 || commit.isOfCopy())
                && Duration.between(commit.at(), clock.instant()).abs().compareTo(OTHER_WRITERS) < 0;
    }
}
