// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.common.LoginHistory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Another provider's connection factory, used within the limit on refused logins. Thread safe. */
public final class LimitedFactory {
    /**
     * Longer than IBM MQ's default delay of a refusal. It must be short, because those whom a caller waits for may
     * themselves wait for a pooled connection that the caller's transaction holds.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Map<String, ProviderLogin> LOGINS = new ConcurrentHashMap<>();

    private final ConnectionFactory factory;
    private final ProviderLogin login;

    /** A connection and its one session. */
    public record Opened(Connection connection, Session session) implements AutoCloseable {
        /** Starts the connection, for a caller that browses or receives. */
        public Session started() throws JMSException {
            connection.start();
            return session;
        }

        @Override
        public void close() throws JMSException {
            connection.close();
        }
    }

    /** A factory that shares its count with no other. */
    public LimitedFactory(ConnectionFactory factory) {
        this(factory, new ProviderLogin());
    }

    /** Factories of one name share a count: a server may return another object at each look-up. */
    public LimitedFactory(ConnectionFactory factory, String name) {
        this(factory, login(name));
    }

    private LimitedFactory(ConnectionFactory factory, ProviderLogin login) {
        this.factory = factory;
        this.login = login;
    }

    private static ProviderLogin login(String name) {
        return LOGINS.computeIfAbsent(name, first -> new ProviderLogin());
    }

    /** See {@link LoginHistory#allowNext}. */
    public static void allowLogin(String name, String port) {
        login(name).allowNext(port);
    }

    /** Returns the class of the provider's own factory. */
    public Class<?> type() {
        return factory.getClass();
    }

    public Opened open() throws JMSException {
        return open((connection, failure) -> { });
    }

    /**
     * Some providers log in for the connection and others for its session, so both make up one login.
     *
     * @param noSession is told before a connection that gave no session is closed
     */
    public Opened open(BiConsumer<Connection, JMSException> noSession) throws JMSException {
        return login.admit(PATIENCE).send(() -> {
            Connection connection = factory.createConnection();
            try {
                // in a transaction both arguments are ignored; the short form is unknown to ActiveMQ's adapter
                return new Opened(connection, connection.createSession(false, Session.AUTO_ACKNOWLEDGE));
            } catch (JMSException | RuntimeException e) {
                if (e instanceof JMSException failure) {
                    noSession.accept(connection, failure);
                }
                close(connection, e);
                throw e;
            }
        });
    }

    private static void close(Connection connection, Exception failure) {
        try {
            connection.close();
        } catch (JMSException | RuntimeException e) {
            if (!e.equals(failure)) {
                failure.addSuppressed(e);
            }
        }
    }
}
