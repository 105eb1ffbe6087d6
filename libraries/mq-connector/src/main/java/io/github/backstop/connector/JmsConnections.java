// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQXAConnectionFactory;
import com.ibm.msg.client.jakarta.jms.JmsReadablePropertyContext;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.XAConnection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Connects with the IBM MQ classes for Jakarta Messaging. */
final class JmsConnections<C extends Connection> implements Client<C, JMSException> {
    /** The error code of IBM's own exception. */
    private static final String LOGIN_REFUSED = "JMSWMQ2013";

    private final ConnectionConfig config;
    private final Opener<C> opener;
    private final Map<String, Object> options;
    private final Credentials credentials;

    private interface Opener<C extends Connection> {
        C open(MQXAConnectionFactory factory, Credentials credentials) throws JMSException;
    }

    private JmsConnections(ConnectionConfig config, Opener<C> opener) throws JMSException {
        this.config = config;
        this.opener = opener;
        try {
            options = config.clientOptions();
            credentials = Credentials.of(config);
        } catch (ConnectFailure e) {
            throw wrap(e, null);
        } catch (InvalidPropertyException e) {
            throw wrap(ConnectFailure.invalid(e), null);
        }
    }

    static JmsConnections<Connection> plain(ConnectionConfig config) throws JMSException {
        return new JmsConnections<>(config, (factory, login) -> login.isAbsent() ? factory.createConnection()
                : factory.createConnection(login.user(), login.secret()));
    }

    static JmsConnections<XAConnection> xa(ConnectionConfig config) throws JMSException {
        return new JmsConnections<>(config, (factory, login) -> login.isAbsent() ? factory.createXAConnection()
                : factory.createXAConnection(login.user(), login.secret()));
    }

    Dialer<C, JMSException> dialer(RefusedLogins logins) throws JMSException {
        try {
            return new Dialer<>(this, config, RoutePlan.of(config, Optional.empty()), logins);
        } catch (ConnectFailure e) {
            throw wrap(e);
        }
    }

    C connect(String queueManagerId, RefusedLogins logins) throws JMSException {
        C connection = dialer(logins).connect(queueManagerId);
        // Only now: one connection in a JVM may have it, and that must not be an attempt that was given up.
        if (!config.get(ConnectionProperties.CLIENT_ID).isEmpty()) {
            try {
                connection.setClientID(config.get(ConnectionProperties.CLIENT_ID));
            } catch (JMSException | RuntimeException e) {
                discard(connection);
                throw e;
            }
        }
        return connection;
    }

    @Override
    public Credentials credentials() {
        return credentials;
    }

    @Override
    public Reached<C> open(Route route) throws JMSException {
        try {
            C connection = opener.open(factory(route), credentials);
            return new Reached<>(connection, queueManagerId(connection),
                    property(connection, WMQConstants.WMQ_RESOLVED_QUEUE_MANAGER));
        } catch (JMSException e) {
            throw ConnectFailure.explain(e, route, config).or(() -> ConnectFailure.ofWholeTable(e, route))
                    .map(clear -> wrap(clear, e.getErrorCode())).orElse(e);
        }
    }

    static String queueManagerId(Connection connection) {
        return property(connection, WMQConstants.WMQ_RESOLVED_QUEUE_MANAGER_ID);
    }

    private static String property(Connection connection, String name) {
        try {
            return connection instanceof JmsReadablePropertyContext properties
                    ? Objects.requireNonNullElse(properties.getStringProperty(name), "").trim() : "";
        } catch (JMSException e) {
            return "";
        }
    }

    @Override
    public void discard(C connection) {
        try {
            connection.close();
        } catch (JMSException ignored) {
            // it holds no work
        }
    }

    @Override
    public Class<JMSException> exceptionType() {
        return JMSException.class;
    }

    @Override
    public JMSException wrap(ConnectFailure failure) {
        return wrap(failure, failure.getReason() == CMQC.MQRC_NOT_AUTHORIZED ? LOGIN_REFUSED : null);
    }

    static JMSException paused() {
        return wrap(ConnectFailure.paused(), LOGIN_REFUSED);
    }

    private static JMSException wrap(ConnectFailure failure, String code) {
        JMSException wrapped = failure.getReason() == CMQC.MQRC_NOT_AUTHORIZED
                ? new JMSSecurityException(failure.getMessage(), code) : new JMSException(failure.getMessage(), code);
        wrapped.setLinkedException(failure);
        wrapped.initCause(failure);
        return wrapped;
    }

    private MQXAConnectionFactory factory(Route route) throws JMSException {
        MQXAConnectionFactory factory = new MQXAConnectionFactory();
        factory.setTransportType(route instanceof Route.Bindings ? WMQConstants.WMQ_CM_BINDINGS
                : WMQConstants.WMQ_CM_CLIENT);
        factory.setQueueManager(config.get(ConnectionProperties.QUEUE_MANAGER));
        if (route instanceof Route.Table table) {
            factory.setCCDTURL(table.forClient()); // the client refuses a channel name beside it (2423)
            if (!table.isWhole()) {
                factory.setConnectionNameList(table.address()); // only for its messages, which name localhost otherwise
            }
        } else if (route instanceof Route.Tcp tcp) {
            factory.setChannel(config.get(ConnectionProperties.CHANNEL));
            factory.setConnectionNameList(tcp.address());
        }
        for (Map.Entry<String, Object> option : options.entrySet()) {
            factory.setObjectProperty(option.getKey(), option.getValue());
        }
        // otherwise a failed consumer is never reported
        factory.setAsyncExceptions(WMQConstants.ASYNC_EXCEPTIONS_ALL);
        // callers reconnect, because the client cannot do so under XA
        factory.setClientReconnectOptions(WMQConstants.WMQ_CLIENT_RECONNECT_DISABLED);
        return factory;
    }
}
