// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Sends requests to other servers through the database. Thread safe. */
final class CallRelay {
    private static final Duration SHORTEST_POLL = Duration.ofMillis(5);
    private static final Duration LONGEST_POLL = Duration.ofMillis(200);
    /** However many servers it asks at once, it leaves the rest of the pool to the heartbeat and the journal. */
    private static final int CONNECTIONS = 8;

    private final SharedDatabase database;
    private final Envelopes envelopes;
    private final Semaphore connections = new Semaphore(CONNECTIONS, true);

    CallRelay(SharedDatabase database, Envelopes envelopes) {
        this.database = database;
        this.envelopes = envelopes;
    }

    /** Returns what answers a request on that server. */
    UnaryOperator<Object[]> to(FleetServer server) {
        CallRows.Callee callee = transaction(connection -> CallRows.withId(connection, server.id()))
                .orElseThrow(() -> new PortRefusedException("server " + server.name() + " does not answer"));
        return request -> send(request, callee, "server " + server.name() + " did not answer");
    }

    /** Waits as long as a local call would, unless the other server goes. */
    Object[] send(Object[] request, CallRows.Callee callee, String unanswered) {
        String id = UUID.randomUUID().toString();
        String sealed = Envelopes.seal(request, callee.publicKey());
        try {
            transaction(connection -> CallRows.send(connection, id, callee, sealed, envelopes.publicKey()));
            for (long began = System.nanoTime(); !Thread.currentThread().isInterrupted();) {
                LockSupport.parkNanos(Math.min(SHORTEST_POLL.toNanos() + (System.nanoTime() - began) / 10,
                        LONGEST_POLL.toNanos()));
                CallRows.Standing standing = standing(id);
                if (standing.reply().isPresent()) {
                    return envelopes.open(standing.reply().get());
                } else if (!standing.calleeAnswers()) {
                    break;
                }
            }
            throw new PortRefusedException(unanswered);
        } catch (JournalUnavailableException down) {
            throw new PortRefusedException(down.sentence().between(unanswered + ": ", ""));
        } finally {
            remove(id);
        }
    }

    /** The call may have been carried out, so this waits out an outage that is too short to silence its server. */
    private CallRows.Standing standing(String id) {
        long began = System.nanoTime();
        while (true) {
            try {
                return transaction(connection -> CallRows.standing(connection, id));
            } catch (JournalUnavailableException down) {
                if (System.nanoTime() - began > FleetRows.SILENCE.toNanos() || Thread.currentThread().isInterrupted()) {
                    throw down;
                }
                LockSupport.parkNanos(LONGEST_POLL.toNanos());
            }
        }
    }

    private void remove(String id) {
        try {
            transaction(connection -> CallRows.remove(connection, id));
        } catch (JournalUnavailableException down) {
            // A later call removes it.
        }
    }

    private <T> T transaction(SharedDatabase.Work<T> work) {
        connections.acquireUninterruptibly();
        try {
            return database.transaction(work);
        } finally {
            connections.release();
        }
    }
}
