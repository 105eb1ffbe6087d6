// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.port.settings.InvalidPropertyException;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Opens JMS connections and base-class connections with the same address, credentials, TLS and exits. Thread safe.
 *
 * <p>The addresses of a list or a channel table may belong to different queue managers. The methods that take a queue
 * manager identifier (QMID) connect to that one or fail with reason 2059. An empty identifier accepts any, and
 * so does the name of a z/OS queue-sharing group in {@code queueManager}.
 *
 * <p>Each address has its own time limit. All connectors share what they learn: the address that worked last is tried
 * first, and one that gave no answer is tried last.
 */
public final class MqConnector {
    private final ConnectionConfig config;

    /**
     * Takes values by the names of {@link ConnectionProperties#TABLE}.
     *
     * @throws InvalidPropertyException for an unknown name, an invalid value, or security that would not be enforced
     */
    public MqConnector(Map<String, String> properties) {
        config = ConnectionConfig.of(properties);
    }

    public Connection connection() throws JMSException {
        return connection("");
    }

    public Connection connection(String queueManagerId) throws JMSException {
        return JmsConnections.plain(config).connect(queueManagerId);
    }

    public XAConnection xaConnection(String queueManagerId) throws JMSException {
        return JmsConnections.xa(config).connect(queueManagerId);
    }

    public MQQueueManager baseConnection() throws MQException {
        return baseConnection("");
    }

    public MQQueueManager baseConnection(String queueManagerId) throws MQException {
        return BaseConnections.open(config, queueManagerId);
    }

    /**
     * Connects to each address and returns the QMIDs that answer. The result is empty if none does, or if there is only
     * one way to connect, which is then not tried.
     */
    public Set<String> alternativeQueueManagerIds() {
        Set<String> reached = new LinkedHashSet<>();
        try {
            Dialer<Connection, JMSException> dialer = JmsConnections.plain(config).dialer();
            if (dialer.hasAlternatives()) {
                dialer.survey().stream().filter(status -> status.failure().isEmpty())
                        .forEach(status -> reached.add(status.queueManagerId()));
            }
        } catch (JMSException ignored) {
            // nothing can be reached, and the next connection says why
        }
        return reached;
    }

    /**
     * Connects to all addresses at once and returns what answers at each. An address that was silent before is given
     * only a moment.
     *
     * @throws JMSException if the configuration allows no attempt at all
     */
    public List<AddressStatus> survey() throws JMSException {
        return JmsConnections.plain(config).dialer().survey();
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
