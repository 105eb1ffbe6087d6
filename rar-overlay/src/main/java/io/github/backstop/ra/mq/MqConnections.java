// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQTopic;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.loader.ContextLoader;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import java.util.Set;

/**
 * Makes connections of the IBM MQ client.
 *
 * <p>The trap: threads that the client starts inherit the context class loader of whoever connects, and would keep an
 * application's loader alive for ever. So they are made under the adapter's own.
 */
public final class MqConnections {
    private final ConnectionSettings settings;

    public MqConnections(ConnectionSettings settings) {
        this.settings = settings;
    }

    public XAConnection xaConnection() throws JMSException {
        return xaConnection("");
    }

    /** Tries each address until it reaches the queue manager with this QMID. An empty QMID accepts any. */
    public XAConnection xaConnection(String queueManagerId) throws JMSException {
        return RefusedLogins.SHARED.jms(settings, () -> connector().xaConnection(queueManagerId));
    }

    public Connection connection() throws JMSException {
        return connection("");
    }

    /** Tries each address until it reaches the queue manager with this QMID. An empty QMID accepts any. */
    public Connection connection(String queueManagerId) throws JMSException {
        return RefusedLogins.SHARED.jms(settings, () -> connector().connection(queueManagerId));
    }

    /** See {@link MqConnector#alternativeQueueManagerIds}. */
    public Set<String> alternativeQueueManagerIds() {
        return ContextLoader.callAsAdapter(() -> connector().alternativeQueueManagerIds());
    }

    public ConnectionSettings settings() {
        return settings;
    }

    /** A connection of the client's base classes, for what JMS cannot do: inquire, and pass a message's context on. */
    public MQQueueManager baseConnection() throws MQException {
        return baseConnection("");
    }

    /** Tries each address until it reaches the queue manager with this QMID. An empty QMID accepts any. */
    public MQQueueManager baseConnection(String queueManagerId) throws MQException {
        return RefusedLogins.SHARED.base(settings, () -> connector().baseConnection(queueManagerId));
    }

    /** Ends the pause after a refused login, for a start that somebody has asked for. */
    public void allowLogin() {
        RefusedLogins.SHARED.allowNext(settings);
    }

    /** Returns whether a connection failed during the pause after a refused login, without being tried. */
    public static boolean isPausedLogin(Throwable failure) {
        return RefusedLogins.wasNotSent(failure);
    }

    /** Returns the QMID that a connection has reached, or an empty string if it is unknown. */
    public static String queueManagerId(Connection connection) {
        return MqConnector.queueManagerId(connection);
    }

    /** Whether its JMS connections have one: the client lets only one of them live in a JVM (JMSCC0111). */
    public boolean hasClientId() {
        return !settings.clientId().isBlank();
    }

    /** As configured; blank if whichever queue manager answers will do. */
    public String queueManager() {
        return settings.isGroup() ? "" : settings.queueManager();
    }

    /** Whose authority counts; blank if the channel says. */
    public String user() {
        return settings.userName();
    }

    /** As configured; of a table, whichever the client takes. */
    public String channel() {
        return settings.table().isPresent() ? "of the table" : settings.channel();
    }

    public static Queue queue(String name) throws JMSException {
        return ContextLoader.callAsAdapter(() -> new MQQueue(name));
    }

    /** @param topic string, may have wildcards */
    public static Topic topic(String topic) throws JMSException {
        return ContextLoader.callAsAdapter(() -> new MQTopic(topic));
    }

    private MqConnector connector() {
        return new MqConnector(settings.properties());
    }

    /** Without user and password. */
    @Override
    public String toString() {
        return settings.toString();
    }
}
