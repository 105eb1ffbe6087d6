// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.support.Backoff;
import io.github.backstop.ra.host.HostThreads;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.ra.support.QueuedWork;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the jobs of a delivery loop: on the server's threads, unless they wait for messages. While the server cannot
 * begin a delivery, the jobs are parked without a thread, and a timer sends one of them as a probe. Thread safe.
 */
final class Dispatcher {

    /** What one session does. */
    interface Job {
        /** Returns whether the job keeps its thread while idle, which would starve the server's other work. */
        default boolean waits() {
            return false;
        }

        /** Returns false if no delivery could begin, and the job is to run again. */
        boolean run();

        /** There was no thread in time. Returns false if the job is to be tried again. */
        boolean rejected(Throwable cause);

        /** The loop closed while the job was parked. */
        void abandoned();
    }

    private final MessageSource source;
    private final PortTime time;
    private final QueuedWork queued;
    private volatile boolean stalled; // changed under the lock; read without it for each delivery

    // guarded by this
    private final Deque<Job> parked = new ArrayDeque<>();
    private final Backoff backoff = new Backoff();
    private PortScheduler.Timer timer;
    private Job probe;
    private boolean closed;

    Dispatcher(MessageSource source, QueuedWork queued, PortTime time) {
        this.time = time;
        this.source = source;
        this.queued = queued;
    }

    void submit(Job job) {
        if (!stalled || !park(job)) {
            schedule(job);
        }
    }

    private synchronized boolean park(Job job) {
        if (!stalled || closed) {
            return false;
        }
        parked.add(job);
        planProbe();
        return true;
    }

    private void schedule(Job job) {
        QueuedWork.Ticket ticket = queued.add();
        Runnable run = () -> {
            ticket.served();
            boolean done = true;
            try {
                done = ContextLoader.callAsAdapter(job::run);
            } finally {
                ended(job, done);
            }
        };
        Consumer<Throwable> rejected = cause -> {
            ticket.served();
            boolean done = true;
            try {
                done = job.rejected(cause);
            } finally {
                ended(job, done);
            }
        };
        // a host has a thread for each session, and decides which kind its listener runs on
        if (!job.waits() || source.work() instanceof HostThreads) {
            source.schedule(run, rejected);
            return;
        }
        try {
            OwnThreads.start("session", source.port(), run);
        } catch (OutOfMemoryError noNativeThread) {
            rejected.accept(noNativeThread);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void ended(Job job, boolean done) {
        if (done && !stalled) {
            return;
        }
        synchronized (this) {
            boolean probed = job == probe;
            probe = probed ? null : probe;
            if (!closed) {
                if (!done) {
                    stalled = true;
                    if (probed) {
                        parked.addFirst(job); // its message keeps its turn
                    } else {
                        parked.addLast(job);
                    }
                }
                planProbe();
                return;
            }
        }
        if (!done) {
            job.abandoned();
        }
    }

    private void planProbe() {
        if (timer == null && probe == null && !parked.isEmpty()) {
            // a work manager with a full queue may block its caller
            timer = time.schedule(backoff.next(),
                    () -> OwnThreads.start("probe", source.port(), this::sendProbe));
        }
    }

    private void sendProbe() {
        Job next;
        synchronized (this) {
            timer = null;
            if (probe != null || parked.isEmpty()) {
                return;
            }
            next = parked.remove();
            probe = next;
        }
        schedule(next);
    }

    boolean isStalled() {
        return stalled;
    }

    /** The server did not begin a delivery. */
    synchronized void notBegun() {
        stalled = true;
    }

    /** The server has begun a delivery, so all jobs may run. */
    void begun() {
        if (stalled) {
            unpark().forEach(this::schedule);
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        queued.clear();
        unpark().forEach(Job::abandoned);
    }

    private synchronized List<Job> unpark() {
        List<Job> jobs = List.copyOf(parked);
        parked.clear();
        stalled = false;
        probe = null;
        backoff.reset();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        return jobs;
    }
}
