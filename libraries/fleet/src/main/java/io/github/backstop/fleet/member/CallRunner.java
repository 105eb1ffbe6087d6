// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.RecentPorts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import javax.management.MBeanServer;

/**
 * Answers the calls that other servers make of this one's ports, each at most once. One page makes many calls, so the
 * first makes it look for more far more often than the member does. Guarded by this.
 */
final class CallRunner {
    private static final Duration SHORTEST_POLL = Duration.ofMillis(5);
    private static final Duration ATTENTIVE = Duration.ofSeconds(20);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final String server;
    private final SharedDatabase database;
    private final MBeanServer jmx;
    private final Envelopes envelopes;
    private final ExecutorService threads;
    private final RecentPorts recent;
    private final Set<String> begun = new HashSet<>();
    private boolean polling;

    CallRunner(String server, SharedDatabase database, MBeanServer jmx, Envelopes envelopes, ExecutorService threads,
            RecentPorts recent) {
        this.recent = recent;
        this.server = server;
        this.database = database;
        this.jmx = jmx;
        this.envelopes = envelopes;
        this.threads = threads;
    }

    /** Says that a call is waiting. */
    synchronized void wake() {
        if (!polling) {
            threads.execute(this::poll);
            polling = true;
        }
    }

    private void poll() {
        try {
            long lastCall = System.nanoTime();
            for (long idle = 0; idle < ATTENTIVE.toNanos(); idle = System.nanoTime() - lastCall) {
                LockSupport.parkNanos(SHORTEST_POLL.toNanos() + idle / 50);
                if (threads.isShutdown()) {
                    return;
                } else if (begin(database.transaction(connection -> CallRows.open(connection, server)))) {
                    lastCall = System.nanoTime();
                }
            }
        } catch (JournalUnavailableException | RejectedExecutionException e) {
            // The member reports an outage, and wakes this again after it.
        } finally {
            synchronized (this) {
                polling = false;
            }
        }
    }

    /** Returns whether a call was new. */
    private synchronized boolean begin(List<CallRows.Call> open) {
        begun.retainAll(open.stream().map(CallRows.Call::id).toList());
        List<CallRows.Call> fresh = open.stream().filter(call -> begun.add(call.id())).toList();
        fresh.forEach(call -> threads.execute(() -> answer(call)));
        return !fresh.isEmpty();
    }

    private void answer(CallRows.Call call) {
        String reply = reply(call);
        while (!threads.isShutdown()) {
            try {
                database.transaction(connection -> CallRows.answer(connection, call.id(), reply));
                return;
            } catch (JournalUnavailableException down) {
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private Object[] carryOut(CallRows.Call call) {
        Object[] request = envelopes.open(call.request());
        Object[] reply = CallBatch.answer(request, jmx, call.age());
        MBeanCall.invokedPort(request).ifPresent(recent::changed); // the caller's page shows the published row
        return reply;
    }

    private String reply(CallRows.Call call) {
        try {
            return Envelopes.seal(call.late() ? MBeanCall.refusal(Sentence.of("the call reached its server too late"))
                    : carryOut(call), call.replyKey());
        } catch (RuntimeException | OutOfMemoryError e) {
            return Envelopes.seal(MBeanCall.refusal(Quoting.sentenceOf(e)), call.replyKey());
        }
    }
}
