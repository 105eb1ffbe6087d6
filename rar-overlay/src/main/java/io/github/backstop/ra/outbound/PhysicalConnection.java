// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.xa.BranchGuard;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XASession;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.LocalTransactionException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * A connection of the client with one session for each kind of transaction, made when it is first needed: an XA
 * session cannot be used outside a branch as if it acknowledged by itself.
 */
final class PhysicalConnection {
    /** Which transaction the application's calls belong to at the moment. */
    enum Mode { NONE, LOCAL, GLOBAL }

    private final ClientConnection client;
    private final ExceptionListener listener;
    private final Supplier<ThreadTransaction> transactions;
    private final BranchGuard branches;
    private final Map<Mode, Session> sessions = new ConcurrentHashMap<>();
    private final Deque<Session> idleTransacted = new ConcurrentLinkedDeque<>();
    private final List<Session> lendable = new CopyOnWriteArrayList<>();
    private final HeldMessage held = new HeldMessage();
    // fair, so that a timeout thread gets its turn between two waits of a receive
    private final ReentrantLock lock = new ReentrantLock(true);
    private volatile boolean closed;

    // written under lock
    private volatile Mode mode = Mode.NONE;
    private volatile ThreadTransaction enlistedIn = ThreadTransaction.UNKNOWN;
    private volatile boolean aborted;
    private volatile XAResource resource;

    PhysicalConnection(ConnectionSettings settings, Supplier<ThreadTransaction> transactions,
                       ExceptionListener listener, Consumer<XAException> xaFailures) throws JMSException {
        this.transactions = transactions;
        this.listener = listener;
        client = ClientConnection.open(settings, listener);
        branches = new BranchGuard(settings, client.get(), "connection factory");
        branches.onBroken(xaFailures);
    }

    /** Runs a call during which no transaction starts or ends on this connection. It must not call the pool. */
    <T, E extends Exception> T exclusively(ContextLoader.Call<T, E> call) throws E {
        lock.lock();
        try {
            return call.call();
        } finally {
            lock.unlock();
        }
    }

    ClientConnection client() {
        return client;
    }

    /** Use it only inside {@link #exclusively}. */
    HeldMessage held() {
        return held;
    }

    Mode mode() {
        return mode;
    }

    ThreadTransaction enlistedIn() {
        return enlistedIn;
    }

    /** Whether the present user's last branch was ended as failed. */
    boolean isAborted() {
        return aborted;
    }

    /** Whether a transaction is running or prepared. */
    boolean hasOpenTransaction() {
        return mode == Mode.LOCAL || !branches.isIdle();
    }

    /** The session of the present transaction. */
    Session session() throws JMSException {
        return session(mode);
    }

    Session session(Mode wanted) throws JMSException {
        return exclusively(() -> {
            checkOpen();
            if (!sessions.containsKey(wanted)) {
                sessions.put(wanted, ContextLoader.callAsAdapter(() -> switch (wanted) {
                    case GLOBAL -> client.get().createXASession();
                    case LOCAL -> client.get().createSession(true, Session.SESSION_TRANSACTED);
                    case NONE -> client.get().createSession(false, Session.AUTO_ACKNOWLEDGE);
                }));
            }
            return sessions.get(wanted);
        });
    }

    /** Lends a session for an application's own transactions. Use it only inside {@link #exclusively}. */
    BorrowedSession borrowTransacted() throws JMSException {
        checkOpen();
        Session session = idleTransacted.pollFirst();
        if (session == null) {
            session = ContextLoader.callAsAdapter(() -> client.get().createSession(true, Session.SESSION_TRANSACTED));
            lendable.add(session);
        }
        return new BorrowedSession(session, idleTransacted);
    }

    private void checkOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("the connection to the queue manager is closed");
        }
    }

    XAResource xaResource() throws JMSException {
        return resource != null ? resource : exclusively(() -> {
            if (resource == null) {
                XASession global = (XASession) session(Mode.GLOBAL);
                resource = new SwitchingXaResource(branches.wrap(global.getXAResource()), this);
            }
            return resource;
        });
    }

    // ---- transactions

    void enter(Mode transactional) {
        ThreadTransaction transaction = transactions.get();
        exclusively(() -> {
            held.giveBack();
            enlistedIn = transaction;
            aborted = false;
            mode = transactional;
            return null;
        });
    }

    /** Waits for the application's call in progress, which would otherwise run outside its transaction. */
    void leave(boolean failed) {
        exclusively(() -> {
            held.giveBack();
            aborted = failed;
            mode = Mode.NONE;
            enlistedIn = ThreadTransaction.UNKNOWN;
            return null;
        });
    }

    void beginLocal() throws ResourceException {
        if (mode != Mode.NONE) {
            throw new LocalTransactionException("a transaction is under way already: " + mode);
        }
        enter(Mode.LOCAL);
    }

    void commitLocal() throws JMSException {
        leave(false);
        if (sessions.containsKey(Mode.LOCAL)) {
            sessions.get(Mode.LOCAL).commit();
        }
    }

    void rollbackLocal() throws JMSException {
        leave(false);
        if (sessions.containsKey(Mode.LOCAL)) {
            sessions.get(Mode.LOCAL).rollback();
        }
    }

    // ---- life

    /** Back to the pool: an unfinished local transaction must not leak into the next user's. */
    void cleanup() throws JMSException {
        if (mode == Mode.LOCAL) {
            rollbackLocal();
        }
        aborted = false;
    }

    /** Closes now, or as soon as no branch is running or prepared. */
    void closeWhenIdle() {
        branches.closeWhenIdle(() -> {
            closed = true;
            sessions.values().forEach(Quietly::close);
            lendable.forEach(Quietly::close);
            client.release(listener);
        });
    }
}
