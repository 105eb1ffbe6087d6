// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.PrivateName;
import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.port.status.StopWording;
import io.github.backstop.ra.xa.RecoveryGuard;
import io.github.backstop.runtime.Delivery;
import io.github.backstop.runtime.DeliveryTarget;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.PortHealth;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.transaction.xa.XAResource;

/**
 * What a wrapped adapter gets in place of the server's factory: its endpoints tell the port how deliveries end, and
 * none is handed out while the port lets nothing in.
 */
public final class GatedEndpointFactory implements MessageEndpointFactory, DeliveryTarget {
    private final MessageEndpointFactory factory;
    private final Supplier<ListenerPort> port;
    private volatile BackoutRequeue requeue = BackoutRequeue.NONE;
    private volatile TransactionSynchronizationRegistry registry;
    private volatile boolean ownBranches;
    private volatile boolean receivesInside;
    private volatile boolean hidesApplicationExceptions;
    private volatile String refusedCommit = "";

    /** @param port asked at each endpoint, as port and factory need each other */
    public GatedEndpointFactory(MessageEndpointFactory factory, Supplier<ListenerPort> port) {
        this.factory = Objects.requireNonNull(factory, "factory");
        this.port = port;
        ownBranches = factory instanceof LocalEndpointFactory;
    }

    @Override
    public GatedEndpoint createEndpoint(XAResource xaResource) throws UnavailableException {
        checkGate();
        ObservedXaResource observed = ObservedXaResource.of(xaResource);
        try {
            return observed(factory.createEndpoint(forServer(observed)), observed);
        } catch (RuntimeException e) {
            throw notMade(e);
        }
    }

    @Override
    public GatedEndpoint createEndpoint(XAResource xaResource, long timeout) throws UnavailableException {
        checkGate();
        ObservedXaResource observed = ObservedXaResource.of(xaResource);
        try {
            return observed(factory.createEndpoint(forServer(observed), timeout), observed);
        } catch (RuntimeException e) {
            throw notMade(e);
        }
    }

    /** For an {@link EndpointBatch}, which simply ends if the server makes none. */
    ObservedEndpoint endpointWithoutBranch() throws UnavailableException {
        try {
            return new ObservedEndpoint(factory.createEndpoint(null), ObservedXaResource.detached(), port.get(), this,
                    requeue);
        } catch (RuntimeException e) {
            throw new UnavailableException("the server made no endpoint: " + e, e);
        }
    }

    private XAResource forServer(XAResource resource) {
        return ownBranches ? null : resource;
    }

    private GatedEndpoint observed(MessageEndpoint endpoint, ObservedXaResource resource) {
        return new ObservedEndpoint(withOwnBranches(endpoint, resource), resource, port.get(), this, requeue);
    }

    /** Replaces the server's endpoint behind an {@link ObservedEndpoint}. */
    MessageEndpoint serversEndpoint(ObservedXaResource resource) throws UnavailableException {
        return withOwnBranches(factory.createEndpoint(forServer(resource)), resource);
    }

    private MessageEndpoint withOwnBranches(MessageEndpoint endpoint, ObservedXaResource resource) {
        MessageEndpoint checked = hidesOpenTransactions() ? new OwnTransactionEndpoint(endpoint, registry) : endpoint;
        return ownBranches && resource != null ? new OnePhaseEndpoint(checked, resource) : checked;
    }

    private boolean hidesOpenTransactions() {
        try {
            return registry != null && PrivateName.PAYARA_ENDPOINT_FACTORY.isClassOf(factory)
                    && !factory.isDeliveryTransacted(GatedEndpoint.ON_MESSAGE);
        } catch (NoSuchMethodException anotherListener) {
            return false;
        }
    }

    /** Whatever the server throws: an endpoint that it did not make says nothing of message and consumer. */
    private UnavailableException notMade(RuntimeException cause) {
        AdapterMessage.DELIVERY_NOT_BEGUN.log(port.get().identity().name(), cause);
        return new UnavailableException("the server made no endpoint: " + cause, cause);
    }

    /** From now on these messages do not reach the bean; for one life of the consumer. */
    public void requeueWith(BackoutRequeue engine) {
        requeue = engine;
    }

    /**
     * Makes new endpoints commit or roll back the adapter's XAResource themselves. Only for a bean without a container
     * transaction, behind an adapter that would acknowledge a message on which the bean fails.
     */
    public void runOwnBranches() {
        ownBranches = true;
    }

    /** Makes endpoints return normally if the bean throws and its transaction can still commit. */
    public void hideApplicationExceptions() {
        hidesApplicationExceptions = true;
    }

    /** Ask on the delivery's thread, after the bean has thrown. */
    boolean hidesException() {
        return hidesApplicationExceptions && registry != null
                && registry.getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    /** Says whether sessions begin a delivery and then wait for its message, as with nonASFTimeout. */
    public void receiveInside(boolean waiting) {
        receivesInside = waiting;
    }

    /** Whether the endpoints' transactions never have a second resource. */
    public boolean isLocal() {
        return factory instanceof LocalEndpointFactory;
    }

    /** Throws if the server cannot create a bean without a container transaction, and would not say so. */
    public void requireBean() throws ResourceException, NoSuchMethodException {
        BeanProbe.run(factory, GatedEndpoint.ON_MESSAGE);
    }

    /** Lets endpoints find out why a transaction rolled back. The registry may be null. */
    public void diagnoseWith(TransactionSynchronizationRegistry transactions) {
        registry = transactions;
    }

    /** Whether endpoints can see the state of their transaction. */
    public boolean hasRegistry() {
        return registry != null;
    }

    TransactionSynchronizationRegistry registry() {
        return registry;
    }

    /** Stops the port if a prepare was refused during this thread's delivery. Returns whether that excuses it. */
    boolean stopIfRefused(Delivery delivery) {
        Optional<String> refusal = RefusedPrepares.onThisThread();
        if (refusal.isEmpty()) {
            return false;
        }
        RefusedPrepares.clear();
        refusedCommit = refusal.get();
        String cost = ". Until the fix, each restart of the server or of the application uses up one delivery of the "
                + "message";
        return delivery.setUpRefused(refusedCommit + (StopWording.cannotRecover(refusedCommit) ? cost : ""));
    }

    /** Refuses a start while the server would refuse this bean's commits again, at the cost of another backout. */
    public void requireRecovery() {
        if (!refusedCommit.isEmpty()) {
            RecoveryGuard.SHARED.requireFixed(refusedCommit);
            refusedCommit = "";
        }
    }

    /** Where the port's problems are reported. */
    public PortHealth health() {
        return port.get().health();
    }

    /** Whether the port lets messages in now, for this bean. */
    public boolean isOpen() {
        return port.get().admits(this);
    }

    private void checkGate() throws UnavailableException {
        if (!isOpen()) {
            throw new UnavailableException("port " + port.get().identity().name() + " starts no delivery");
        }
    }

    @Override
    public boolean isDeliveryTransacted(Method method) throws NoSuchMethodException {
        return factory.isDeliveryTransacted(method);
    }

    @Override
    public String getActivationName() {
        return factory.getActivationName();
    }

    @Override
    public Class<?> getEndpointClass() {
        return factory.getEndpointClass();
    }

    @Override
    public boolean waitsInside() {
        return receivesInside || isLocal();
    }

    @Override
    public String beanClass() {
        try {
            Class<?> type = factory.getEndpointClass();
            return type == null ? "" : type.getName();
        } catch (RuntimeException undeployed) {
            return "";
        }
    }
}
