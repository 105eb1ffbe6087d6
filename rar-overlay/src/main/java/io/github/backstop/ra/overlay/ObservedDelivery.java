// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.requeue.jms.JmsTraits;
import io.github.backstop.requeue.jms.Origin;
import io.github.backstop.runtime.Delivery;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The delivery that an {@link ObservedEndpoint} has begun: it passes the message to the bean or moves it, and tells
 * the port the outcome. One object serves all deliveries of its endpoint.
 */
final class ObservedDelivery {
    private final GatedEndpoint owner;
    private final ObservedXaResource resource; // null without a transaction
    private final ListenerPort port;
    private final GatedEndpointFactory bean;
    private final BackoutRequeue requeue;
    private final RollbackCause cause;
    private final BeanCall call;

    private Delivery delivery; // null outside a delivery
    private boolean reached;   // the bean saw a message
    private String messageId;
    private DeliveredMessage received; // null outside a delivery
    private boolean identified; // the adapter has given the traits of the next message
    private boolean preparing; // the port has the message, and has neither passed it on nor turned it back
    private boolean late;      // the port had stopped before the bean could see the message
    private boolean undone;    // the unit of work of a session without a transaction
    private Throwable thrown;
    private Predicate<Throwable> outage; // null if the adapter cannot tell
    private boolean endedBatch;
    private BackoutRequeue.Move move; // null unless the message was kept from the bean
    private Optional<FailedDelivery> failure = Optional.empty();

    ObservedDelivery(GatedEndpoint owner, ObservedXaResource resource, ListenerPort port, GatedEndpointFactory bean,
            BackoutRequeue requeue, RollbackCause cause) {
        this.owner = owner;
        this.resource = resource;
        this.port = port;
        this.bean = bean;
        this.requeue = requeue;
        this.cause = cause;
        call = new BeanCall(owner, resource, port, bean, cause, () -> late = true);
    }

    void begin(Delivery admitted) {
        delivery = admitted;
        reached = false;
        messageId = null;
        identified = false;
        preparing = false;
        late = false;
        undone = false;
        thrown = null;
        cause.deliveryBegins();
        RefusedPrepares.clear();
        move = null;
    }

    boolean isRunning() {
        return delivery != null;
    }

    boolean runsOnCurrentThread() {
        return delivery != null && delivery.isOnCurrentThread();
    }

    boolean hasMessage() {
        return reached;
    }

    String messageId() {
        return messageId;
    }

    Optional<FailedDelivery> failure() {
        return failure;
    }

    void identifiedBy(Map<String, String> traits) {
        delivery.identifiedBy(traits);
        identified = true;
    }

    void alreadyAcknowledged() {
        delivery.alreadyAcknowledged();
    }

    void unitOfWorkFailed() {
        undone = true;
    }

    void excuseRollbacks(Predicate<Throwable> test) {
        outage = test;
    }

    void endedBatch() {
        endedBatch = true;
    }

    /** @param endpoint the server's */
    void onMessage(Message message, MessageEndpoint endpoint) {
        try {
            deliverOrMove(message, endpoint);
        } catch (RuntimeException | Error e) {
            thrown = e;
            if (preparing) {
                owner.forbidCommit(); // the server has seen no exception
            }
            throw e;
        } catch (Throwable checked) { // an endpoint that is no JDK proxy passes it on, and no adapter expects it
            thrown = checked;
            throw new UndeclaredThrowableException(checked);
        }
    }

    private void deliverOrMove(Message message, MessageEndpoint endpoint) {
        reached = true;
        received = new DeliveredMessage(port.identity().name(), message);
        preparing = true;
        int count = 0;
        boolean redelivered = false;
        try {
            messageId = identified ? message.getJMSMessageID() : JmsTraits.idOf(message);
            redelivered = message.getJMSRedelivered();
            count = message.propertyExists("JMSXDeliveryCount") ? message.getIntProperty("JMSXDeliveryCount") : 0;
            delivery.expiresAt(message.getJMSExpiration());
            delivery.isCopy(Origin.isCopy(message));
        } catch (JMSException | RuntimeException e) {
            // what could be read counts
        }
        if (resource != null) {
            resource.holds(messageId);
        }
        if (!identified) {
            delivery.identifiedBy(JmsTraits.ifNeeded(messageId, message));
        }
        int number = delivery.number(messageId, count, redelivered);
        // a first delivery has neither failed nor been rejected, whatever happened to an identical message
        if (number == 1 || !requeue.isPoison(delivery.fingerprint().key(messageId), number)) {
            late = !delivery.started(messageId, count, redelivered);
            if (late) {
                preparing = false;
                owner.forbidCommit();
                throw new IllegalStateException("port " + port.identity().name() + " has stopped meanwhile, or holds "
                        + "the message back after a crash or while its earlier delivery runs");
            }
            delivery.refuseRejection(requeue.rejectionRefused(owner.isInTransaction()));
            if (!redelivered && delivery.wasPutBack(messageId)) {
                received.markRedelivered();
            }
            handOver(message, endpoint, count, number);
        } else {
            move(message, number - 1);
        }
    }

    private void move(Message message, int failures) {
        move = requeue.move(message, failures);
        preparing = false;
        if (!move.isDone()) {
            owner.forbidCommit();
            if (!owner.isInTransaction()) {
                throw new IllegalStateException("the message failed too often, and no queue accepts it");
            }
        }
    }

    private void handOver(Message message, MessageEndpoint endpoint, int providerCount, int number) {
        DeliveredMessage shown = received; // another thread may release the endpoint meanwhile
        boolean replaced = number > providerCount && delivery.portPutsBack();
        if (replaced) {
            shown.showCount(number);
        }
        preparing = false;
        Optional<Exception> unfinished;
        boolean failed = true;
        try {
            call.run(endpoint, message, delivery, messageId).ifPresent(hidden -> thrown = hidden);
            failed = thrown != null || cause.wasMarkedForRollback() || delivery.rejection().isPresent();
        } finally {
            unfinished = new ForgottenSends(port, requeue).check(messageId, failed, owner.isInTransaction());
            unfinished.ifPresent(fault -> owner.forbidCommit());
            if (replaced && providerCount > 0) { // the client and its adapter may yet compare it with BOTHRESH
                shown.showCount(providerCount);
            }
            if (delivery.rejection().isPresent()) {
                undo(delivery.rejection().get());
            }
            // the bean may have caught the failure of a transaction of its own
            RefusedPrepares.onThisThread().ifPresent(refusal -> owner.forbidCommit());
        }
        if (!owner.isInTransaction() && RefusedPrepares.onThisThread().isPresent()) {
            throw new IllegalStateException("a commit of the bean was refused");
        }
        if (delivery.rejection().isPresent() && !owner.isInTransaction()) {
            throw new IllegalStateException("the bean has rejected the message");
        }
        if (unfinished.isPresent() && thrown == null) {
            throw new IllegalStateException(unfinished.get().getMessage(), unfinished.get());
        }
    }

    /** Whatever the bean threw: with some exceptions the server would commit. */
    private void undo(Rejection rejection) {
        // before the rollback: the provider may hand the message to another session at once
        requeue.rejected(delivery.fingerprint().key(messageId), rejection);
        owner.forbidCommit();
    }

    /** @param commitsEmpty whether a transaction without a message may hold a move by IBM's client */
    boolean commitsWithoutBean(boolean commitsEmpty) {
        return move == null ? commitsEmpty && !reached : move.isDone();
    }

    /** The server has completed the transaction. */
    void ended() {
        complete(reached ? outcome() : DeliveryOutcome.MESSAGE_GONE);
    }

    void endedWithoutTransaction() {
        complete(reached ? outcomeWithoutTransaction() : DeliveryOutcome.MESSAGE_GONE);
    }

    void endFailed(Throwable e) {
        if (thrown == null) {
            thrown = e;
        }
        abandoned();
    }

    void abandoned() {
        if (!reached) {
            complete(DeliveryOutcome.MESSAGE_GONE);
        } else {
            complete(resource == null ? DeliveryOutcome.ROLLED_BACK : resource.outcome());
        }
    }

    private DeliveryOutcome outcome() {
        return owner.isInTransaction() ? resource.outcome() : outcomeWithoutTransaction();
    }

    private DeliveryOutcome outcomeWithoutTransaction() {
        if (thrown != null) {
            return DeliveryOutcome.ROLLED_BACK;
        }
        return undone ? DeliveryOutcome.CONNECTION_BROKEN : DeliveryOutcome.COMMITTED;
    }

    void complete(DeliveryOutcome seen) {
        Delivery ended = delivery;
        DeliveredMessage message = received;
        received = null;
        delivery = null;
        if (ended == null) {
            return;
        }
        if (resource != null) {
            resource.deliveryEnded();
        }
        if (preparing && !(thrown instanceof VirtualMachineError)) { // a message too large for the heap is poison
            failure = ended.completed(DeliveryOutcome.NOT_BEGUN, null);
            port.health().failedBeforeBean(ended, messageId, thrown);
            return;
        }
        boolean refused = bean.stopIfRefused(ended);
        boolean excused = seen == DeliveryOutcome.ROLLED_BACK && ended.rejection().isEmpty()
                && ((outage != null && outage.test(thrown)) || refused);
        if (excused && endedBatch) {
            ended.keepInCount();
        }
        DeliveryOutcome outcome = excused ? DeliveryOutcome.CONNECTION_BROKEN : seen;
        if (move == null) {
            Throwable judged = outcome == DeliveryOutcome.ROLLED_BACK ? cause.explain(ended, thrown, outage != null)
                    : thrown;
            if (judged != null && message != null) {
                ended.examine(judged, message::text);
            }
            failure = ended.completed(late ? DeliveryOutcome.REFUSED_BY_GATE : outcome, judged);
            if (failure.isPresent()) {
                requeue.failed(failure.get());
            }
        } else {
            failure = ended.completed(DeliveryOutcome.HELD_BACK, null);
            move.ended(outcome);
        }
    }
}
