// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.sending.Lender;
import io.github.backstop.ra.sending.LendingConnection;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.ra.xa.BranchGuard;
import io.github.backstop.ra.xa.CompletingXaResource;
import io.github.backstop.runtime.PortTime;
import jakarta.jms.Connection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The JMS connection of a delivery loop. Neither it nor a session is closed under a running or prepared branch. */
final class PortConnection {

    /** A branch that the server never ends would otherwise lock its message for ever. */
    private static final Duration ABANDONED_BRANCH = Duration.ofMinutes(5);

    private final MessageSource source;
    private final PortTime time;
    private final ConsumerType type;
    private final ProviderReports reports;
    private final AtomicReference<ExceptionListener> listener = new AtomicReference<>();
    private final Set<Session> xaSessions = ConcurrentHashMap.newKeySet();
    private Connection connection;
    private BranchGuard branches; // null without global transactions
    private LendingConnection lending; // null for a bean without a transaction

    PortConnection(MessageSource source, ConsumerType type, ProviderReports reports, PortTime time) {
        this.time = time;
        this.source = source;
        this.type = type;
        this.reports = reports;
    }

    /** @param local whether the bean's transactions never have a second resource, so that no session needs XA */
    void open(boolean transacted, boolean local) throws JMSException {
        boolean xa = transacted && !local;
        connection = source.connect(xa, reports);
        listener.set(reported -> {
            MqConnections.noteRefusal(connection, reported);
            reports.onException(reported);
        });
        connection.setExceptionListener(forwardingTo(listener));
        if (xa) {
            branches = new BranchGuard(source.connections().settings(), (XAConnection) connection,
                    "port " + source.port());
            branches.onBroken(failure -> reports.brokeDuringDelivery());
        }
        if (transacted) {
            lending = LendingConnection.of(source.port(), source.connections().settings(), connection, time);
        }
        connection.start();
    }

    /** IBM's client keeps a connection that broke within a branch, so what it is given must let go of the port. */
    private static ExceptionListener forwardingTo(AtomicReference<ExceptionListener> target) {
        return reported -> Optional.ofNullable(target.get()).ifPresent(open -> open.onException(reported));
    }

    Connection jms() {
        return connection;
    }

    PooledSession newSession() throws JMSException {
        PooledSession session;
        if (branches != null) {
            XASession xa = MqConnections.session(connection, ((XAConnection) connection)::createXASession);
            xaSessions.add(xa);
            CompletingXaResource resource = branches.wrap(xa.getXAResource());
            session = new PooledSession(xa, resource, new Lender(resource, xa, lending), false, source, time);
        } else if (lending != null) {
            session = localBranchSession();
        } else {
            boolean local = type.usesLocalTransactions();
            session = new PooledSession(createSession(local, source.acknowledgement()), null, null, local, source,
                    time);
        }
        return session;
    }

    private Session createSession(boolean transacted, int acknowledgement) throws JMSException {
        return MqConnections.session(connection, () -> connection.createSession(transacted, acknowledgement));
    }

    /** Returns the session that takes an XA session's backlog in local transactions, and opens it if necessary. */
    PooledSession localTwin(PooledSession session) throws JMSException {
        if (session.localTwin == null) {
            session.localTwin = localBranchSession();
        }
        return session.localTwin;
    }

    private PooledSession localBranchSession() throws JMSException {
        Session transacted = createSession(true, Session.SESSION_TRANSACTED);
        LocalBranch branch = new LocalBranch(transacted);
        PooledSession session = new PooledSession(transacted, null, new Lender(branch, transacted, lending), false,
                source, time);
        session.localBranch = branch;
        return session;
    }

    void discard(PooledSession session) {
        if (session.localTwin != null) {
            discard(session.localTwin);
        }
        whenIdle(session.resource() != null ? session.resource()::closeWhenIdle : Runnable::run,
                () -> closeSession(session.jms()));
    }

    private void closeSession(Session session) {
        xaSessions.remove(session);
        reports.closeQuietly("a session", () -> {
            session.close();
            return null;
        });
    }

    void close(Requeue requeue) {
        listener.set(null);
        whenIdle(branches == null ? Runnable::run : branches::closeWhenIdle,
                () -> reports.closeConnection(connection, requeue, this::closeXaSessions));
    }

    /**
     * A broken connection's close ends at its first failure, and the client keeps each XA session that is left. To
     * close one afterwards makes the client write an FFDC file.
     */
    private void closeXaSessions() {
        xaSessions.forEach(this::closeSession);
    }

    private void whenIdle(Consumer<Runnable> onIdle, Runnable close) {
        CompletableFuture<Void> idle = new CompletableFuture<>();
        onIdle.accept(() -> idle.complete(null));
        if (idle.isDone()) {
            close.run();
            return;
        }
        OwnThreads.start("close", source.port(), () -> {
            idle.completeOnTimeout(null, ABANDONED_BRANCH.toSeconds(), TimeUnit.SECONDS).join();
            close.run();
        });
    }
}
