// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.common.LoginHistory;
import io.github.backstop.common.property.InvalidPropertyException;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Opens JMS connections and base-class connections with the same address, credentials, TLS and exits. Thread safe.
 *
 * <p>The addresses of a list or a channel table may belong to different queue managers. The methods that take a queue
 * manager identifier (QMID) connect to that one or fail with reason 2059. An empty identifier accepts any, and
 * so does the name of a z/OS queue-sharing group in {@code queueManager}.
 *
 * <p>Each address has its own time limit. All connectors share what they learn: the address that worked last is tried
 * first, and one that gave no answer is tried last. A login that one address refuses (2035) is not sent to the
 * others, unless {@code queueManager} names a group.
 */
public final class MqConnector {
    private final ConnectionConfig config;
    private final Supplier<RefusedLogins> logins;

    /**
     * Takes values by the names of {@link ConnectionProperties#TABLE}.
     *
     * @throws InvalidPropertyException for an unknown name, an invalid value, or security that would not be enforced
     */
    public MqConnector(Map<String, String> properties) {
        config = new ConnectionConfig(properties);
        logins = RefusedLogins::new;
    }

    /** For Backstop's own use: a connector whose calls, unlike those of a plain one, remember refused logins. */
    public MqConnector(Map<String, String> properties, RefusedLogins shared) {
        config = new ConnectionConfig(properties);
        logins = () -> shared;
    }

    /** For Backstop's own use: ends the pause after refused logins, because this port is started. */
    public void allowLogin(String port) {
        try {
            logins.get().of(config.login(Credentials.of(config))).allowNext(port);
        } catch (ConnectFailure ignored) {
            // the secret cannot be read, and the next connection says so
        }
    }

    /** For Backstop's own use: opens a session within the limit on refused logins, as IBM's client logs it in anew. */
    public static <S> S session(RefusedLogins shared, Connection connection, LoginHistory.Call<S, JMSException> open)
            throws JMSException {
        Optional<RefusedLogins.Origin> origin = shared.originOf(connection);
        return origin.isEmpty() ? KeepAliveRace.retry(open) : shared.of(origin.get().login())
                .admit(origin.get().address(), LoginHistory.SLOWEST_REFUSAL).orElseThrow(JmsConnections::paused)
                .send(() -> KeepAliveRace.retry(open));
    }

    public Connection connection() throws JMSException {
        return connection("");
    }

    public Connection connection(String queueManagerId) throws JMSException {
        return JmsConnections.plain(config).connect(queueManagerId, logins.get());
    }

    public XAConnection xaConnection(String queueManagerId) throws JMSException {
        return JmsConnections.xa(config).connect(queueManagerId, logins.get());
    }

    public MQQueueManager baseConnection() throws MQException {
        return baseConnection("");
    }

    public MQQueueManager baseConnection(String queueManagerId) throws MQException {
        return BaseConnections.open(config, queueManagerId, logins.get());
    }

    /**
     * Connects to each address and returns the QMIDs that answer. The result is empty if none does, or if there is only
     * one way to connect, which is then not tried.
     */
    public Set<String> alternativeQueueManagerIds() {
        Set<String> reached = new LinkedHashSet<>();
        alternatives().stream().filter(status -> status.failure().isEmpty())
                .forEach(status -> reached.add(status.queueManagerId()));
        return reached;
    }

    /** As {@link #survey}, but empty if there is only one way to connect, which is then not tried, or none. */
    public List<AddressStatus> alternatives() {
        try {
            Dialer<Connection, JMSException> dialer = JmsConnections.plain(config).dialer(logins.get());
            return dialer.hasAlternatives() ? dialer.survey() : List.of();
        } catch (JMSException ignored) {
            return List.of(); // nothing can be reached, and the next connection says why
        }
    }

    /**
     * Connects to all addresses and returns what answers at each. An address that was silent before is given only a
     * moment. Once two have refused the login and none has accepted it, the rest are reported as refusing too.
     *
     * @throws JMSException if the configuration allows no attempt at all
     */
    public List<AddressStatus> survey() throws JMSException {
        return JmsConnections.plain(config).dialer(logins.get()).survey();
    }

    /** Returns the QMID that a connection has reached, or an empty string if the client does not report it. */
    public static String queueManagerId(Connection connection) {
        return JmsConnections.queueManagerId(connection);
    }

    /** Says where the connections go, without any secret. */
    @Override
    public String toString() {
        String route = config.transport() == ConnectionConfig.Transport.BINDINGS ? "bindings"
                : config.channelTable().map(url -> "table " + ConnectionProperties.CCDT_URL.show(url))
                        .orElse("channel " + config.get(ConnectionProperties.CHANNEL) + " at " + config.addresses());
        return (config.get(ConnectionProperties.QUEUE_MANAGER) + " by " + route).strip();
    }
}
