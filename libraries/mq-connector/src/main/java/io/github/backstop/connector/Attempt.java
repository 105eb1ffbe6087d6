// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.LoginHistory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One attempt to connect by one route. IBM's client has no time limit for the handshake and cannot be interrupted, so
 * the attempt has a thread of its own. If it is given up, it closes whatever it still gets.
 */
final class Attempt<C, E extends Exception> {
    private final Client<C, E> client;
    private final Route route;
    private final AddressBook book;
    private final LoginHistory.Turn turn;
    private final long began = System.nanoTime();
    private final CompletableFuture<Client.Reached<C>> result = new CompletableFuture<>();

    Attempt(Client<C, E> client, Route route, AddressBook book, LoginHistory.Turn turn) {
        this.client = client;
        this.route = route;
        this.book = book;
        this.turn = turn;
        if (!book.mayTry(route)) {
            result.completeExceptionally(unanswered(" has still not answered an earlier attempt (addressTimeout)"));
            return;
        }
        // without the caller's thread locals, which may belong to an application
        Thread thread = new Thread(null, this::run, "Backstop connect to " + route.address(), 0, false);
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            Client.Reached<C> reached = turn.send(() -> client.open(route));
            book.answered(route, reached.queueManagerId());
            result.complete(reached);
        } catch (Exception | Error e) {
            result.completeExceptionally(e);
        }
    }

    /** Waits until the limit has passed since the attempt began. Like IBM's client, it is not ended by an interrupt. */
    Client.Reached<C> await(Duration limit) throws E {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result.get(limit.toNanos() - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (TimeoutException e) {
            String why = limit.equals(Dialer.GLANCE) && book.isSilent(route)
                    ? " (a short check, as it has already exceeded addressTimeout)" : " (addressTimeout)";
            giveUp(limit);
            throw unanswered(" gave no answer within " + limit.toSeconds() + " s" + why);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw client.exceptionType().cast(e.getCause());
        } finally {
            turn.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for a late answer
    private void giveUp(Duration limit) {
        if (!book.isSilent(route)) {
            ConnectorMessage.SILENT.log(route.address(), limit.toSeconds());
        }
        Runnable returned = book.gaveUp(route);
        turn.giveUp();
        result.whenComplete((late, failure) -> {
            returned.run();
            if (late != null) {
                book.answered(route, late.queueManagerId());
                ConnectorMessage.ANSWERED_LATE.log(route.address(),
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));
                client.discard(late.connection());
            }
        });
    }

    private E unanswered(String how) {
        return client.wrap(new ConnectFailure(CMQC.MQRC_HOST_NOT_AVAILABLE, route.address() + how));
    }
}
