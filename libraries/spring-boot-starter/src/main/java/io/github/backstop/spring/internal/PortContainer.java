// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.ra.HostedPort;
import io.github.backstop.ra.PortListener;
import io.micrometer.observation.Observation;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A listener's container that lets a port deliver. It extends Spring's, because applications cast to that, and so it
 * can also become Spring's, for good, when a port will not do. Its values are read at each start. Thread safe.
 */
final class PortContainer extends DefaultMessageListenerContainer {
    private static final long SUBSCRIBE_SECONDS = 5;
    private static final Duration POLL = Duration.ofMillis(100);

    private final ListenerName listenerName;
    private final ListenerPorts ports;
    private final boolean concurrencyGiven;
    private final TransactionDefinition definition;
    private final Object changes = new Object(); // held while a port is opened or closed; a stop never takes it
    private volatile Running running; // null without a port
    private volatile boolean onSpring;
    private volatile boolean wanted;

    /** @param first completed when the port's first attempt to start has ended */
    private record Running(PortPlan plan, HostedPort port, CompletableFuture<Void> first, AtomicBoolean hasStarted) { }

    PortContainer(DefaultMessageListenerContainer made, ListenerName listenerName, ListenerPorts ports,
            boolean concurrencyGiven) {
        this.concurrencyGiven = concurrencyGiven;
        this.listenerName = listenerName;
        this.ports = ports;
        ReflectionUtils.shallowCopyFieldState(made, this);
        definition = (TransactionDefinition) new DirectFieldAccessor(made).getPropertyValue("transactionDefinition");
        setTransactionTimeout(definition.getTimeout());
        setTransactionName(definition.getName());
    }

    ListenerName listenerName() {
        return listenerName;
    }

    Optional<ListenerPortMXBean> management() {
        return Optional.ofNullable(running).map(now -> now.port().management());
    }

    boolean hasConcurrency() {
        return concurrencyGiven || getMaxConcurrentConsumers() > 1;
    }

    PlatformTransactionManager manager() {
        return getTransactionManager();
    }

    private boolean isTransacted() {
        return isSessionTransacted() || (manager() instanceof ResourceTransactionManager own
                && TransactionSynchronizationUtils.sameResourceFactory(own, obtainConnectionFactory()));
    }

    /** Whether Spring's container would acknowledge a message before the listener has seen it. */
    boolean dropsFailedMessages() {
        return !isTransacted() && getSessionAcknowledgeMode() != Session.CLIENT_ACKNOWLEDGE;
    }

    // ---- start and stop

    @Override
    public void start() {
        Running started;
        synchronized (changes) {
            wanted = true;
            if (!onSpring && isActive()) {
                planPort();
            }
            super.start();
            started = running;
            if (started != null) {
                started.port().start();
            }
        }
        if (started != null && started.plan().missesPublications()) { // the application may publish at once
            started.first().copy().completeOnTimeout(null, SUBSCRIBE_SECONDS, TimeUnit.SECONDS).join();
        }
    }

    private void planPort() {
        String name = ports.nameOf(this);
        try {
            PortPlan plan = PortPlan.of(this, name, ports);
            if (running == null || !running.plan().equals(plan)) {
                closePort();
                HostedPort port = ports.host().create(plan.factory(), plan.properties(), new Listener(name));
                Running fresh = new Running(plan, port, new CompletableFuture<>(), new AtomicBoolean());
                running = fresh;
                port.listen(event -> changed(fresh, event.to()));
                if (!isTransacted()) {
                    SpringMessages.NOT_TRANSACTED.log(name);
                }
            }
        } catch (StaysOnSpringException e) {
            if (hasOwnProperties()) {
                throw new IllegalStateException("backstop.ports." + name + " has values, but " + listenerName
                        + " cannot have a port, because " + e.getMessage(), e);
            }
            becomeSprings(e.getMessage());
        }
    }

    private boolean hasOwnProperties() {
        Map<String, String> own = ports.properties().forPort(ports.nameOf(this));
        return !"false".equalsIgnoreCase(own.remove(StarterProperties.ENABLED.name())) && !own.isEmpty();
    }

    private void becomeSprings(String reason) {
        SpringMessages.STAYS_ON_SPRING.log(listenerName, reason);
        closePort();
        super.stop(); // or the invokers would begin before their connection exists
        onSpring = true;
        try {
            super.doInitialize();
        } catch (JMSException e) {
            throw convertJmsAccessException(e);
        }
    }

    private void closePort() {
        Running old = running;
        if (old != null) {
            old.port().close();
            lifecycleLock.lock();
            try {
                show(0, false);
                running = null;
            } finally {
                lifecycleLock.unlock();
            }
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // as on Spring's container, a stop does not wait
    public void stop() {
        wanted = false;
        Running now = running;
        if (now == null) {
            super.stop();
        } else {
            now.port().stop();
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback is all that follows
    public void stop(Runnable callback) {
        wanted = false;
        Running now = running;
        if (now == null && onSpring) {
            super.stop(callback);
        } else if (now == null) {
            callback.run();
        } else {
            now.port().stop().whenComplete((state, failure) -> callback.run());
        }
    }

    @Override
    protected boolean runningAllowed() {
        Running now = running;
        return now == null || now.port().isRunning();
    }

    @Override
    protected void doInitialize() throws JMSException {
        if (onSpring) {
            super.doInitialize();
        } else if (wanted) {
            start(); // after a shutdown, Spring's container takes start() and initialize() in either order
        }
    }

    @Override
    protected void establishSharedConnection() {
        if (onSpring) {
            super.establishSharedConnection();
        }
    }

    @Override
    protected void doShutdown() throws JMSException {
        synchronized (changes) {
            wanted = false;
            closePort();
        }
        super.doShutdown();
    }

    // ---- the port's state

    private void changed(Running source, PortState state) {
        boolean delivers = state.kind() == PortState.Kind.STARTED || state.kind() == PortState.Kind.HALF_OPEN;
        boolean reconnects = state instanceof PortState.Recovering recovering && recovering.attempt() > 0;
        int sessions = delivers ? source.port().management().getMaximumSessions() : 0;
        lifecycleLock.lock();
        try {
            if (source.equals(running)) {
                show(sessions, reconnects);
            }
        } finally {
            lifecycleLock.unlock();
        }
        source.first().complete(null);
        if (delivers) {
            source.hasStarted().set(true);
        } else if (state.stoppedBy() == StoppedBy.CONFIGURATION && !hasOwnProperties()) {
            ports.execute(() -> leave(source, state.reason()));
        }
        if (reconnects) {
            ports.execute(() -> invokeExceptionListener(new JMSException(state.reason())));
        }
    }

    /** The queue does not suit the port: it admits one consumer, say, and the listener has several. */
    private void leave(Running source, String reason) {
        synchronized (changes) {
            if (source.equals(running) && !source.hasStarted().get() && isActive()) {
                becomeSprings("its port could not start: " + reason);
                if (wanted) {
                    super.start();
                }
            }
        }
    }

    /** The getters of these fields are final. */
    private void show(int sessions, boolean reconnects) {
        DirectFieldAccessor fields = new DirectFieldAccessor(this);
        fields.setPropertyValue("activeInvokerCount", sessions);
        fields.setPropertyValue("registeredWithDestination", sessions);
        fields.setPropertyValue("recovering", reconnects);
    }

    // ---- deliveries

    /** Spring commits an observed session itself if this is true. */
    @Override
    protected boolean isSessionLocallyTransacted(Session session) {
        return onSpring && super.isSessionLocallyTransacted(session);
    }

    private final class Listener implements PortListener {
        private final String name;
        private final ListenerTransaction transaction = new ListenerTransaction(obtainConnectionFactory(),
                isTransacted(), manager(), definition, this::awaitRetry);

        Listener(String name) {
            this.name = name;
        }

        @Override
        public void onMessage(Message message, Session session) throws JMSException {
            long start = System.nanoTime();
            Observation observation = createObservation(message).start();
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
            try {
                return transaction.run(session, () -> invokeListener(session, message));
            } catch (JMSException | RuntimeException | Error failure) {
                observation.error(failure);
                try {
                    handleListenerException(failure);
                } catch (RuntimeException fromHandler) { // the port must judge the listener's own exception
                    logger.warn("The ErrorHandler of " + listenerName + " failed", fromHandler);
                }
                throw failure;
            }
        }

        /**
         * Spring's container receives nothing while its transaction cannot begin. A port that does not pause in an
         * outage would back out every waiting message instead, so it keeps the one that it has.
         */
        private boolean awaitRetry(RuntimeException failure) {
            ListenerPortMXBean port = management().orElse(null);
            if (port == null || Boolean.parseBoolean(port.getSettings().get("outageDetection"))) {
                return false;
            }
            Duration interval = Duration.ofSeconds(Long.parseLong(port.getSettings().get("recoveryInterval")));
            logger.warn("The transaction of " + listenerName + " could not begin; retrying in " + interval.toSeconds()
                    + " s: " + NestedExceptionUtils.getMostSpecificCause(failure));
            long start = System.nanoTime();
            while (port.getState().equals("STARTED") && !Thread.currentThread().isInterrupted()) {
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
}
