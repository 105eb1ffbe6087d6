// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.state.PortState;
import io.github.backstop.ra.access.MqMessages;
import io.github.backstop.ra.config.DelegateSettings;
import io.github.backstop.ra.overlay.GatedEndpointFactory;
import io.github.backstop.ra.watch.QueuePoll;
import io.github.backstop.ra.watch.QueueProbe;
import io.github.backstop.runtime.ListenerPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Knows whether a bean's port reaches its queues by an {@link OwnConnection} or through JMS, and sends operators and
 * the queue watch the same way. It names no class of IBM's client, which the archive may lack. Thread safe.
 */
public final class IbmRoute {
    public static final String ADAPTER_CLASS = DelegateSettings.IBM_ADAPTER;

    private final String name;
    private final Supplier<ListenerPort> port;
    private final Supplier<List<MqMessages>> ports;
    private final Consumer<OwnConnection> connected;
    private volatile Consumer<PortSettings> whileStopped = settings -> { };
    private volatile OwnConnection own; // null until it has worked once
    private volatile boolean inUse;
    private volatile boolean decided;

    /**
     * @param ports     of the adapter, which may share the backout queue
     * @param connected is told when the connection has worked for the first time
     */
    public IbmRoute(String name, Supplier<ListenerPort> port, Supplier<List<MqMessages>> ports,
                    Consumer<OwnConnection> connected) {
        this.name = name;
        this.port = port;
        this.ports = ports;
        this.connected = connected;
    }

    /** Gives the way to decide for a port that has been stopped from the beginning. */
    public void decideWhileStopped(Consumer<PortSettings> decision) {
        whileStopped = decision;
    }

    /** Connects, and takes this route if the queue manager and the settings allow it. */
    public synchronized OwnConnection connect(AdapterTarget target, PortSettings settings, boolean startedByHand)
            throws NoOwnConnectionException {
        OwnConnection known = own;
        OwnConnection tried;
        try {
            tried = known != null ? known
                    : OwnConnection.to(target, name, () -> port.get().snapshot().settings(), ports);
            tried.origin().labelMovesWith(port.get().identity().destination()); // as a move through JMS does
            tried.inspect(target, settings, startedByHand);
        } catch (LinkageError e) {
            throw new NoOwnConnectionException("Backstop's archive lacks IBM's client: " + e);
        }
        own = tried;
        inUse = true;
        decided = true;
        if (known == null) {
            connected.accept(tried);
        }
        return tried;
    }

    /** Returns whether the port had been using its own connection. */
    public synchronized boolean useJms() {
        boolean before = inUse;
        inUse = false;
        decided = true;
        return before;
    }

    public boolean hasConnected() {
        return own != null;
    }

    /** Returns whether the bean must not be taken for idle: it has a message, or is not meant to get one. */
    public boolean isOccupied(GatedEndpointFactory bean) {
        return !bean.isOpen() || port.get().snapshot().activeSessions() > 0;
    }

    /** Returns the connection that a start with these settings would use, as far as the last start has shown. */
    public Optional<OwnConnection> connection(PortSettings settings) {
        return current().filter(connection -> connection.obstacle(settings).isEmpty());
    }

    private Optional<OwnConnection> current() {
        return inUse ? Optional.of(own) : Optional.empty();
    }

    private Optional<OwnConnection> decided() {
        ListenerPort owner = port.get();
        if (!decided && owner.state().kind() == PortState.Kind.STOPPED && !owner.health().isStarting()) {
            whileStopped.accept(owner.snapshot().settings());
        }
        return current();
    }

    /** Returns null unless the port uses its own connection. */
    public MqMessages mqMessages() {
        return inUse ? own.messages() : null;
    }

    public QueuedMessages messages(QueuedMessages byJms, WatchedQueues watch) {
        return new RoutedMessages(() -> decided().isPresent() ? own.messages() : byJms, byJms, watch);
    }

    public QueueProbe probe(QueueProbe byJms) {
        return new QueueProbe() {
            @Override
            public Optional<QueueSample> sample(MessagePlace place, QueuePoll poll) {
                return decided().map(OwnConnection::probe).orElse(byJms).sample(place, poll);
            }

            @Override
            public Optional<Boolean> finds(String messageId, QueuePoll poll) {
                return decided().map(OwnConnection::probe).orElse(byJms).finds(messageId, poll);
            }

            @Override
            public String leftOut() {
                return current().map(OwnConnection::probe).orElse(byJms).leftOut();
            }
        };
    }
}
