// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.PortListener;
import io.github.backstop.ra.host.DeliverySession;
import io.github.backstop.ra.host.DeliverySession.Fate;
import io.micrometer.observation.Observation;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.logging.Log;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.TransactionDefinition;

/** Calls a container's listener for its port, within the container's observation and transaction. Thread safe. */
final class ContainerListener implements PortListener {
    private static final Duration POLL = Duration.ofMillis(100);

    private final PortContainer container;
    private final ListenerName listenerName;
    private final String name;
    private final ListenerPorts ports;
    private final ListenerThreads threads;
    private final Log logger;
    private final ListenerTransaction transaction;
    private final boolean acknowledges;
    private final boolean cachesSessions;

    ContainerListener(PortContainer container, ListenerPorts ports, ListenerThreads threads, Log logger) {
        this.container = container;
        this.ports = ports;
        this.threads = threads;
        this.logger = logger;
        listenerName = container.listenerName();
        name = ports.nameOf(container);
        transaction = new ListenerTransaction(container.getConnectionFactory(), container.isTransacted(),
                container.manager(), (TransactionDefinition) SpringFields.TRANSACTION.of(container), this::awaitRetry);
        acknowledges = container.acknowledgesByHand();
        cachesSessions = container.getCacheLevel() >= DefaultMessageListenerContainer.CACHE_SESSION;
    }

    @Override
    public void onMessage(Message message, Session ofPort) throws JMSException {
        Session session = transaction.factory() instanceof CachingConnectionFactory ? CachedSession.of(ofPort) : ofPort;
        threads.enter();
        try {
            if (acknowledges) {
                try (Acknowledgement acknowledgement = Acknowledgement.begin(session, transaction.factory())) {
                    observe(acknowledgement.watch(message), acknowledgement.watch(session));
                }
            } else {
                observe(message, session);
            }
        } finally {
            threads.leave();
        }
    }

    private void observe(Message message, Session session) throws JMSException {
        long start = System.nanoTime();
        Observation observation = container.observe(message).start();
        try (Observation.Scope scope = observation.openScope()) {
            if (!call(message, session, observation)) {
                throw new IllegalStateException("the listener's transaction was marked for rollback");
            }
        } finally {
            observation.stop();
            ports.delivered(name, System.nanoTime() - start);
        }
    }

    private boolean call(Message message, Session session, Observation observation) throws JMSException {
        SessionBinding binding = new SessionBinding(session, transaction.factory(), cachesSessions);
        try {
            return transaction.run(binding, () -> container.callListener(session, message));
        } catch (Throwable failure) {
            observation.error(failure);
            handle(failure, binding);
            throw failure;
        }
    }

    private void handle(Throwable failure, SessionBinding binding) {
        if (binding.isOpenToErrorHandler()) {
            DeliverySession.endBeforeNextUse(Fate.OPEN);
            container.handle(failure);
            return;
        }
        try {
            DeliverySession.afterRollback(() -> container.handle(failure));
        } catch (JMSException also) {
            failure.addSuppressed(also);
        }
    }

    /**
     * Spring's container receives nothing while its transaction cannot begin. A port that does not pause in an
     * outage would back out every waiting message instead, so it keeps the one that it has.
     */
    private boolean awaitRetry(RuntimeException failure) {
        ListenerPortMXBean port = container.management().orElse(null);
        if (port == null || container.pausesInOutages()) {
            return false;
        }
        Duration interval = Duration.ofSeconds(Long.parseLong(port.getSettings().get("recoveryInterval")));
        logger.warn("The transaction of " + listenerName + " could not begin; retrying in " + interval.toSeconds()
                + " s: " + NestedExceptionUtils.getMostSpecificCause(failure));
        long start = System.nanoTime();
        while (container.isPortStarted() && !Thread.currentThread().isInterrupted()) {
            if (System.nanoTime() - start >= interval.toNanos()) {
                return true;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return false;
    }

    @Override
    public Class<?> applicationClass() {
        return listenerName.type();
    }
}
