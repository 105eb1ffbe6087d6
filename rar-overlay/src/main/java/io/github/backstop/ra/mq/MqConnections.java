// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.LoginHistory;
import io.github.backstop.connector.AddressStatus;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.RefusedLogins;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes connections of the IBM MQ client.
 *
 * <p>The trap: threads that the client starts inherit the context class loader of whoever connects, and would keep an
 * application's loader alive for ever. So they are made under the adapter's own.
 */
public final class MqConnections {
    /** Ports, pools, recovery and the console together must not lock the account. */
    private static final RefusedLogins LOGINS = new RefusedLogins();
    private static final String NOT_CONNECTED = "JMSWMQ0018";

    private final ConnectionSettings settings;
    private final String member;

    public MqConnections(ConnectionSettings settings) {
        this(settings, "");
    }

    private MqConnections(ConnectionSettings settings, String member) {
        this.settings = settings;
        this.member = member;
    }

    /** Returns connections for which an empty QMID means this one. */
    public MqConnections member(String queueManagerId) {
        return new MqConnections(settings, queueManagerId);
    }

    /** See {@link ConnectionSettings#withoutClientId}. */
    public MqConnections withoutClientId() {
        return new MqConnections(settings.withoutClientId(), member);
    }

    private String wanted(String queueManagerId) {
        return queueManagerId.isEmpty() ? member : queueManagerId;
    }

    /**
     * See {@link MqConnector#survey}.
     *
     * @throws JMSException if no address answers; a refused login comes before other reasons
     */
    public List<AddressStatus> survey() throws JMSException {
        return ContextLoader.callAsAdapter(() -> {
            List<AddressStatus> found = connector().survey();
            if (found.stream().anyMatch(status -> status.failure().isEmpty())) {
                return found;
            }
            Exception failure = found.stream().flatMap(status -> status.failure().stream())
                    .min(Comparator.<Exception, Boolean>comparing(e -> !RefusedLogins.isRefusal(e))
                            .thenComparing(MqConnections::isPausedLogin)).orElseThrow();
            throw failure instanceof JMSException jms ? jms
                    : (JMSException) new JMSException(failure.toString()).initCause(failure);
        });
    }

    public XAConnection xaConnection() throws JMSException {
        return xaConnection("");
    }

    /** Tries each address until it reaches the queue manager with this QMID. An empty QMID accepts any. */
    public XAConnection xaConnection(String queueManagerId) throws JMSException {
        return ContextLoader.callAsAdapter(() -> connector().xaConnection(wanted(queueManagerId)));
    }

    public Connection connection() throws JMSException {
        return connection("");
    }

    /** Tries each address until it reaches the queue manager with this QMID. An empty QMID accepts any. */
    public Connection connection(String queueManagerId) throws JMSException {
        return ContextLoader.callAsAdapter(() -> connector().connection(wanted(queueManagerId)));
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
        return ContextLoader.callAsAdapter(() -> connector().baseConnection(wanted(queueManagerId)));
    }

    /** Returns the shared connections to the queue manager with this QMID. An empty QMID accepts any. */
    public SideConnections side(String queueManagerId) {
        return new SideConnections(this, wanted(queueManagerId));
    }

    /** Ends the pause after a refused login, for the start of a port. Ports that start together end it once. */
    public void allowLogin(String port) {
        if (member.isEmpty()) { // a group's port has done it for all members, which also open again by themselves
            connector().allowLogin(port);
        }
    }

    /** Opens a session of a connection that may be older than the password. IBM's client logs each session in. */
    public static <S> S session(Connection connection, LoginHistory.Call<S, JMSException> open) throws JMSException {
        return MqConnector.session(LOGINS, connection, open);
    }

    /** Sends the connection's login, and returns the refusal. Other failures are left to whoever needs a session. */
    public static Optional<JMSException> tryLogin(Connection connection) {
        try {
            ContextLoader.callAsAdapter(() -> {
                session(connection, connection::createSession).close();
                return null;
            });
        } catch (JMSException e) {
            return Optional.of(e).filter(RefusedLogins::isRefusal);
        } catch (RuntimeException closedMeanwhile) {
            // the next call on the connection reports it
        }
        return Optional.empty();
    }

    /** Returns how long ago the connection's login was refused, unless it has been accepted since. */
    public static Optional<Duration> sinceRefusal(Connection connection) {
        return LOGINS.originOf(connection).flatMap(origin -> LOGINS.of(origin.login()).sinceRefusal(origin.address()));
    }

    /** Begins the pause if this is how IBM's consumer reports that its own login was refused. */
    public static void noteRefusal(Connection connection, JMSException reported) {
        if (NOT_CONNECTED.equals(reported.getErrorCode()) && RefusedLogins.isRefusal(reported)) {
            LOGINS.originOf(connection).ifPresent(origin -> LOGINS.of(origin.login()).refusedUnasked(origin.address()));
        }
    }

    /** Returns whether a connection failed during the pause after a refused login, without being tried. */
    public static boolean isPausedLogin(Throwable failure) {
        return RefusedLogins.NotSent.explains(failure);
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

    /** Its browsers do not read ahead, whatever DEFREADA says: they would report messages that have gone. */
    public static Queue queue(String name) throws JMSException {
        return ContextLoader.callAsAdapter(() -> {
            MQQueue queue = new MQQueue(name);
            queue.setReadAheadAllowed(WMQConstants.WMQ_READ_AHEAD_ALLOWED_DISABLED);
            return queue;
        });
    }

    /** @param topic string, may have wildcards */
    public static Topic topic(String topic) throws JMSException {
        return ContextLoader.callAsAdapter(() -> new MQTopic(topic));
    }

    private MqConnector connector() {
        return new MqConnector(settings.properties(), LOGINS);
    }

    /** Without user and password. */
    @Override
    public String toString() {
        return member.isEmpty() ? settings.toString() : settings + ", member " + member;
    }
}
