// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.OwnThreads;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * The connections for work beside deliveries, such as moves and inquiries. All ports with the same settings and queue
 * manager share them. A call has its connection to itself, and must end its unit of work. Thread safe.
 */
public final class SideConnections {

    private record Browsing(Connection connection, Session session) { }

    private static final SidePool<MQQueueManager> BASE = new SidePool<>(4, SideConnections::disconnect);
    private static final SidePool<Browsing> JMS = new SidePool<>(1, browsing -> close(browsing.connection()));
    private static final int ANSWER_SECONDS = 5;

    /**
     * A connection for a series of calls that leave no unit of work.
     *
     * @param loggedIn whether it had to be opened
     * @param giveBack call it once; it may wait for the network
     */
    public record Loan(MQQueueManager manager, boolean loggedIn, Runnable giveBack) { }

    /** Work on a connection. It may be run again if the connection was broken. */
    public interface Call<C, T, E extends Exception> {
        T on(C connection) throws E;
    }

    private final MqConnections connections;
    private final SidePool.Key key;

    SideConnections(MqConnections connections, String queueManagerId) {
        this.connections = connections.withoutClientId();
        key = new SidePool.Key(this.connections.settings(), queueManagerId);
    }

    /** Runs a call of IBM's base classes. A connection that was idle for long must first answer. */
    public <T> T call(Call<MQQueueManager, T, MQException> call) throws MQException {
        return ContextLoader.<T, MQException>callAsAdapter(() ->
                run(BASE, () -> borrowBase(lease -> lease.wasLongIdle()), call));
    }

    /**
     * Lends a connection that has just answered. A failover or a firewall can silence the kept connections together
     * with a port's own, and the queue watch must then still see that the port's messages wait.
     */
    public Loan lend() throws MQException {
        SidePool<MQQueueManager>.Lease lease = borrowBase(kept -> kept.isReused());
        return new Loan(lease.connection(), !lease.isReused(), lease::giveBack);
    }

    private SidePool<MQQueueManager>.Lease borrowBase(Predicate<SidePool<MQQueueManager>.Lease> mustAnswer)
            throws MQException {
        while (true) {
            SidePool<MQQueueManager>.Lease lease = BASE.borrow(key,
                    () -> connections.baseConnection(key.queueManagerId()));
            if (!mustAnswer.test(lease) || answers(lease.connection())) {
                return lease;
            }
            abandon(key.settings());
            OwnThreads.start("close", "side", lease::discard);
        }
    }

    private static boolean answers(MQQueueManager manager) {
        FutureTask<String> asking = new FutureTask<>(
                () -> manager.getAttributeString(CMQC.MQCA_Q_MGR_NAME, CMQC.MQ_Q_MGR_NAME_LENGTH));
        OwnThreads.start("ask", "side", asking);
        try {
            asking.get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException brokenOrSilent) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Runs a call that needs a JMS session, which it may only use for browsing. */
    public <T> T browse(Call<Session, T, JMSException> call) throws JMSException {
        return ContextLoader.<T, JMSException>callAsAdapter(() ->
                run(JMS, () -> JMS.borrow(key, this::openBrowsing), browsing -> call.on(browsing.session())));
    }

    private Browsing openBrowsing() throws JMSException {
        Connection connection = connections.connection(key.queueManagerId());
        try {
            connection.start();
            return new Browsing(connection, MqConnections.session(connection, connection::createSession));
        } catch (JMSException | RuntimeException e) {
            close(connection);
            throw e;
        }
    }

    private <C, T, E extends Exception> T run(SidePool<C> pool, SidePool.Opener<SidePool<C>.Lease, E> borrow,
                                              Call<C, T, E> call) throws E {
        for (boolean first = true; true; first = false) {
            SidePool<C>.Lease lease = borrow.open();
            boolean usable = false;
            try {
                T result = call.on(lease.connection());
                usable = true;
                return result;
            } catch (Exception e) {
                MqFailure failure = MqFailure.of(e);
                if (failure.kind() != MqFailure.Kind.CONNECTION_LOST || failure.reason() == MqFailure.GET_INHIBITED) {
                    usable = backOut(lease.connection());
                    throw e;
                }
                pool.abandon(key.settings()); // what broke this one has probably broken the others
                if (!first || !lease.isReused()) {
                    throw e;
                }
            } catch (Error e) {
                backOut(lease.connection());
                throw e;
            } finally {
                if (usable) {
                    lease.giveBack();
                } else {
                    lease.discard();
                }
            }
        }
    }

    /** The next borrower's commit, or a disconnect, would otherwise commit half a move. */
    private static boolean backOut(Object connection) {
        try {
            if (connection instanceof MQQueueManager manager) {
                manager.backout();
            }
            return true;
        } catch (MQException broken) {
            return false;
        }
    }

    /** Counts a running port until {@link #leave}. Connections are kept only while there is one. */
    public void join() {
        BASE.join(key);
        JMS.join(key);
    }

    /** May wait for the network. */
    public void leave() {
        BASE.leave(key);
        JMS.leave(key);
    }

    /** Call it when a port has lost its connection. A silent network would hang the next call on these, too. */
    public static void abandon(ConnectionSettings settings) {
        BASE.abandon(settings.withoutClientId());
        JMS.abandon(settings.withoutClientId());
    }

    private static void disconnect(MQQueueManager manager) {
        ContextLoader.callAsAdapter(() -> {
            try {
                manager.disconnect();
            } catch (MQException broken) {
                // it holds no work
            }
            return null;
        });
    }

    private static void close(Connection connection) {
        ContextLoader.callAsAdapter(() -> {
            try {
                connection.close();
            } catch (JMSException | RuntimeException broken) {
                // it holds no work
            }
            return null;
        });
    }
}
