// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector;

import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAResource;

/**
 * A stand-in, written for Backstop's tests, with the class name of IBM's adapter. It delivers from queues and durable
 * subscriptions. The properties and their defaults are those of "Configuration for ResourceAdapter object properties"
 * in IBM MQ's manual. docs/design/tests.md gives the source of each behaviour.
 */
public class ResourceAdapterImpl implements ResourceAdapter {
    private static final Map<ActivationSpecImpl, StandInEndpoint> ACTIVE = new ConcurrentHashMap<>();
    private static final Set<ResourceAdapterImpl> RUNNING = ConcurrentHashMap.newKeySet();
    private static final int MAX_RECOVERY_CONNECTIONS = 32;

    private final Deque<XAConnection> recoveryConnections = new ArrayDeque<>();
    private WorkManager work;
    private int reconnectionRetryCount = 5;
    private int reconnectionRetryInterval = 300_000;
    private int startupRetryCount;
    private int startupRetryInterval = 30_000;
    private Habit habit = Habit.valueOf(System.getProperty(Habit.PROPERTY, "EAGER"));
    private boolean libertyProvider;

    public static Set<ActivationSpecImpl> activeSpecifications() {
        return ACTIVE.keySet();
    }

    public static Set<ResourceAdapterImpl> running() {
        return RUNNING;
    }

    /** Returns how many endpoints have used up their attempts to connect, or are paused. */
    public static long abandonedEndpoints() {
        return ACTIVE.values().stream().filter(StandInEndpoint::isAbandoned).count();
    }

    public void setReconnectionRetryCount(String value) {
        reconnectionRetryCount = Integer.parseInt(value);
    }

    public void setReconnectionRetryInterval(String value) {
        reconnectionRetryInterval = Integer.parseInt(value);
    }

    public String getStartupRetryCount() {
        return String.valueOf(startupRetryCount);
    }

    public void setStartupRetryCount(String value) {
        startupRetryCount = Integer.parseInt(value);
    }

    public void setStartupRetryInterval(String value) {
        startupRetryInterval = Integer.parseInt(value);
    }

    /** Only the stand-in has this property. */
    public void setHabit(String value) {
        habit = Habit.valueOf(value);
    }

    /** Only the stand-in has this property. IBM's adapter finds out by itself that it is Liberty's MQ provider. */
    public void setLibertyProvider(boolean value) {
        libertyProvider = value;
    }

    @Override
    public void start(BootstrapContext context) {
        work = context.getWorkManager();
        RUNNING.add(this);
    }

    @Override
    public synchronized void stop() {
        work = null;
        RUNNING.remove(this);
        recoveryConnections.forEach(StandInConsumer::closeQuietly);
        recoveryConnections.clear();
    }

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        ActivationSpecImpl own = (ActivationSpecImpl) spec;
        StandInEndpoint endpoint = new StandInEndpoint(own, factory, work, habit,
                new StandInEndpoint.Retries(reconnectionRetryCount, reconnectionRetryInterval),
                libertyProvider ? own.getMaxSequentialDeliveryFailures() : -1);
        try {
            endpoint.start(new StandInEndpoint.Retries(startupRetryCount, startupRetryInterval));
        } catch (JMSException e) {
            throw new ResourceAdapterInternalException(e);
        }
        ACTIVE.put(own, endpoint);
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        ACTIVE.remove(spec).close();
    }

    /** Logs in for each specification, as IBM's adapter does. */
    @Override
    public synchronized XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        List<XAResource> resources = new ArrayList<>();
        try {
            for (ActivationSpec spec : specs) {
                recoveryConnections.add(StandInConsumer.connect((ActivationSpecImpl) spec));
                resources.add(recoveryConnections.getLast().createXASession().getXAResource());
                if (recoveryConnections.size() > MAX_RECOVERY_CONNECTIONS) {
                    StandInConsumer.closeQuietly(recoveryConnections.removeFirst());
                }
            }
        } catch (JMSException e) {
            throw new ResourceException(e);
        }
        return resources.toArray(XAResource[]::new);
    }
}
