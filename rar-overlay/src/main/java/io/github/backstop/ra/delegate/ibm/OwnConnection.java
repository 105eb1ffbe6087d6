// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQQueue;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.MqDestinations;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.dlq.DeadLetterQueue;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.access.MqMessages;
import io.github.backstop.ra.config.ConnectionBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException.Kind;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.requeue.Reading;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.watch.MqQueueProbe;
import io.github.backstop.ra.watch.QueueProbe;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** How the port connects to the queue manager of IBM's adapter, with that adapter's settings. Thread safe. */
public final class OwnConnection {
    private static final int MOVING = CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;

    final String port;
    final MqConnections connections;
    final PortQueue queue;
    final String selector;
    /** Why IBM's adapter was last found not to read, until it is seen to read again; else null. */
    volatile String silence;
    private final String destination;
    private final MqMessages messages;
    private final QueueProbe probe;
    private volatile String queueManagerId = "";
    private volatile String deadLetterQueue = "";

    private OwnConnection(AdapterTarget target, String port, ConnectionSettings connection,
                          Supplier<PortSettings> settings, Supplier<List<MqMessages>> ports) throws JMSException {
        this.port = port;
        connections = new MqConnections(connection);
        destination = target.queue();
        selector = target.selector();
        String name = ((MQQueue) MqConnections.queue(destination)).getBaseQueueName();
        queue = PortQueue.named(name, new SourceQueue(port, connections.queueManager(), name));
        String arbitrary = ConnectionProperties.ARBITRARY_PROPERTIES.name();
        origin().readAs(Reading.of(MqDestinations.with(MqConnections.queue(destination),
                Map.of(arbitrary, connection.options().getOrDefault(arbitrary, ""))), connection));
        messages = new MqMessages(port, connections, origin(), settings, ports);
        probe = new MqQueueProbe(connections, origin(), settings);
    }

    static OwnConnection to(AdapterTarget target, String port, Supplier<PortSettings> settings,
                            Supplier<List<MqMessages>> ports) throws NoOwnConnectionException {
        try {
            return new OwnConnection(target, port, settings(target.connection()), settings, ports);
        } catch (InvalidPropertyException | JMSException e) {
            throw unusable(e);
        }
    }

    /** Reads the connection properties of IBM's adapter. */
    static ConnectionSettings settings(Map<String, String> properties) throws NoOwnConnectionException {
        ConnectionBean bean = new ConnectionBean() {
            private static final long serialVersionUID = 1L;
        };
        try {
            bean.giveAll(properties);
            ConnectionSettings connection = ConnectionSettings.of(bean, null).withoutClientId();
            if (connection.mayHaveMembers()) {
                throw new NoOwnConnectionException("the adapter may reach any of several queue managers; name one in "
                        + "queueManager");
            }
            return connection;
        } catch (InvalidPropertyException e) {
            throw unusable(e);
        }
    }

    private static NoOwnConnectionException unusable(Exception cause) {
        return new NoOwnConnectionException("it cannot use the adapter's settings: " + cause.getMessage());
    }

    /** Learns what the queue manager says now, and whether the port can do its work there. */
    void inspect(AdapterTarget target, PortSettings settings, boolean startedByHand) throws NoOwnConnectionException {
        if (!target.queue().equals(destination)) {
            throw new NoOwnConnectionException("its queue has changed to " + target + "; restart the application");
        } else if (startedByHand) {
            connections.allowLogin(port);
        }
        Optional<String> obstacle;
        try {
            obstacle = ContextLoader.callAsAdapter(() -> {
                MQQueueManager manager = connections.baseConnection();
                try {
                    return inspect(manager, target, settings);
                } finally {
                    manager.disconnect();
                }
            });
        } catch (MQException e) {
            throw failure(e);
        }
        if (obstacle.isPresent()) {
            throw new NoOwnConnectionException(obstacle.get());
        }
    }

    private Optional<String> inspect(MQQueueManager manager, AdapterTarget target, PortSettings settings)
            throws MQException {
        identify(manager);
        deadLetterQueue = DeadLetterQueue.nameAt(manager);
        String backoutQueue = settings.backoutRequeueQueue().strip();
        // A set-up whose factory has the only user who may move messages must keep working.
        if (target.hasFactory() && !backoutQueue.isEmpty() && isRefused(manager, backoutQueue)) {
            return Optional.of("the adapter's user lacks " + Feature.POISON.describe(Resource.BACKOUT, backoutQueue));
        }
        return obstacle(settings);
    }

    /** Learns again which queue manager and which queue the settings lead to. */
    void identify() throws MQException {
        MQQueueManager manager = connections.baseConnection();
        try {
            identify(manager);
        } finally {
            manager.disconnect();
        }
    }

    private void identify(MQQueueManager manager) throws MQException {
        origin().forget();
        origin().ask(manager);
        origin().rule(manager);
        queueManagerId = QueueInquiry.identifier(manager);
    }

    private static boolean isRefused(MQQueueManager manager, String backoutQueue) throws MQException {
        try {
            manager.accessQueue(backoutQueue, MOVING).close();
            return false;
        } catch (MQException e) {
            if (MqFailure.of(e).isPassing()) {
                throw e;
            }
            return e.getReason() == CMQC.MQRC_NOT_AUTHORIZED;
        }
    }

    /** On IBM MQ the queue manager names the dead-letter queue, and a message says whether it may be discarded. */
    Optional<String> obstacle(PortSettings settings) {
        String named = settings.deadLetterQueue().strip();
        if (settings.discardMessage()) {
            return Optional.of("only JMS moves follow discardMessage=true; remove it");
        }
        return named.isEmpty() || named.equals(deadLetterQueue) ? Optional.empty()
                : Optional.of("deadLetterQueue=" + named + " is not the queue manager's DEADQ; remove it");
    }

    NoOwnConnectionException failure(Exception cause) {
        Kind kind = MqFailure.of(cause).isPassing() ? Kind.UNREACHABLE : Kind.REFUSED;
        return new NoOwnConnectionException(MqConnections.isPausedLogin(cause) ? Kind.NOT_ATTEMPTED : kind,
                queue + " of " + connections + ": " + MqFailure.advised(cause).whole(), cause);
    }

    String queueManagerId() {
        return queueManagerId;
    }

    public ConnectionSettings settings() {
        return connections.settings();
    }

    public SourceQueue origin() {
        return queue.origin();
    }

    public String queueName() {
        return queue.name();
    }

    MqMessages messages() {
        return messages;
    }

    QueueProbe probe() {
        return probe;
    }
}
