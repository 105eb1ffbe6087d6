// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.service;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.actions.JobRunner;
import io.github.backstop.console.failures.actions.KeptMessages;
import io.github.backstop.console.failures.actions.MovingJobs;
import io.github.backstop.console.failures.actions.QueueContents;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.query.IndexedFailedMessages;
import io.github.backstop.console.failures.query.Locator;
import io.github.backstop.console.failures.query.Searches;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.console.failures.query.SharedPlans;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.queues.PortDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;

/** The services with their index and threads. */
public final class FailureServices implements AutoCloseable {
    private static final Duration SHUTDOWN = Duration.ofSeconds(5);

    private final ExecutorService threads = Executors.newCachedThreadPool(named("backstop-failures-job"));
    private final Indexer indexer;
    private final Searches searches;
    private final FailedMessages messages;
    private final MessageContents contents;
    private final JobRunner jobs;

    /** Keeps the index in a temporary file in {@code directory}. */
    public FailureServices(MBeanServer server, Journal journal, Path directory, InstantSource clock) {
        this(new PortDirectory(server), journal, directory, clock);
    }

    public FailureServices(PortDirectory ports, Journal journal, Path directory, InstantSource clock) {
        indexer = new Indexer(ports, journal, directory, clock, named("backstop-failures-index"));
        searches = new Searches(indexer, ports, journal, threads, () -> new KeptMessages(journal.database()),
                () -> new MovingJobs(journal.database()));
        Selector selector = new Selector(indexer, ports, searches, new SharedPlans(journal.database()));
        messages = new IndexedFailedMessages(indexer, selector, searches,
                new Locator(ports, threads, () -> new KeptMessages(journal.database())));
        contents = new QueueContents(indexer, selector, ports, journal);
        jobs = new JobRunner(indexer, selector, ports, journal, threads, named("backstop-job-keeper"));
    }

    /** The threads outlive the request that starts them, so they must not inherit its identity. */
    private static ThreadFactory named(String name) {
        return task -> DaemonThreads.detached(name, task);
    }

    public FailedMessages messages() {
        return messages;
    }

    public MessageContents contents() {
        return contents;
    }

    public BulkJobs jobs() {
        return jobs;
    }

    /** Suspends jobs without interrupting them, so that each finishes its message and its audit. */
    @Override
    public void close() {
        if (threads.isShutdown()) {
            return;
        }
        jobs.close();
        searches.close();
        threads.shutdown();
        try {
            threads.awaitTermination(SHUTDOWN.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        indexer.close();
    }
}
