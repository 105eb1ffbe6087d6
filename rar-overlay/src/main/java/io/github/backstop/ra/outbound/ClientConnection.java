// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.SecretFile;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A connection of IBM's client, which closes when its last user releases it.
 *
 * <p>The client allows one connection per client identifier in a JVM (JMSCC0111). Pooled connections that have a client
 * identifier therefore share one of these, each with its own sessions. Temporary destinations are users too, because
 * they must survive the pooled connection that created them.
 */
final class ClientConnection {
    private static final Map<ConnectionSettings, ClientConnection> WITH_CLIENT_ID = new ConcurrentHashMap<>();

    private final ConnectionSettings settings;
    private final String queueManagerId; // empty if any will do
    private final SecretFile secret;
    // changed under this
    private final List<ExceptionListener> users = new CopyOnWriteArrayList<>();
    private volatile XAConnection connection;
    private volatile boolean lost;
    private boolean closed;

    private ClientConnection(ConnectionSettings settings) {
        this(settings, "");
    }

    private ClientConnection(ConnectionSettings settings, String queueManagerId) {
        this.settings = settings;
        this.queueManagerId = queueManagerId;
        secret = new SecretFile(settings);
    }

    /** Connects, or joins the connection that has the client identifier. The user is told if it is lost. */
    static ClientConnection open(ConnectionSettings settings, ExceptionListener user) throws JMSException {
        while (true) {
            ClientConnection client = settings.clientId().isBlank() ? new ClientConnection(settings)
                    : WITH_CLIENT_ID.computeIfAbsent(settings, ClientConnection::new);
            if (client.retain(user)) {
                return client;
            }
            WITH_CLIENT_ID.remove(settings, client);
        }
    }

    /** Connects with the same login to the queue manager of this QMID, for this user alone. */
    ClientConnection another(String wanted, ExceptionListener user) throws JMSException {
        ClientConnection client = new ClientConnection(settings.withoutClientId(), wanted);
        client.retain(user);
        return client;
    }

    static boolean isLost(JMSException cause) {
        MqFailure failure = MqFailure.of(cause);
        // 2016 says something about a queue, not about this connection
        return failure.kind() == MqFailure.Kind.CONNECTION_LOST && failure.reason() != MqFailure.GET_INHIBITED;
    }

    /** Adds a user. Returns false if the connection is closed or lost. */
    synchronized boolean retain(ExceptionListener user) throws JMSException {
        if (closed || lost) {
            return false;
        }
        users.add(user);
        if (connection == null) {
            try {
                connection = new MqConnections(settings).xaConnection(queueManagerId);
                connection.setExceptionListener(this::failed);
                connection.start(); // each application connection has its own started state: see ConnectionHandle
            } catch (JMSException | RuntimeException e) {
                release(user);
                throw e;
            }
        }
        return true;
    }

    XAConnection get() {
        return connection;
    }

    <T> T logIn(ContextLoader.Call<T, JMSException> createSession) throws JMSException {
        return MqConnections.session(connection, () -> ContextLoader.callAsAdapter(createSession));
    }

    /** Tells all users, if the exception means that the connection is lost or the queue manager is ending. */
    void failed(JMSException cause) {
        if (isLost(cause) || secret.explains(MqFailure.of(cause))) {
            lost = true;
            users.forEach(user -> user.onException(cause));
        }
    }

    void release(ExceptionListener user) {
        // checked without the lock: close may wait for the client's listener thread, which also comes here
        if (!users.contains(user)) {
            return;
        }
        synchronized (this) {
            if (users.remove(user) && users.isEmpty()) {
                closed = true;
                if (connection != null) {
                    Quietly.close(connection);
                }
                WITH_CLIENT_ID.remove(settings, this);
            }
        }
    }
}
