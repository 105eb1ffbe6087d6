// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps a message that is due to be moved from the bean. Once a delivery has been rolled back, it has the port's mover
 * move the message or put it back, before the adapter's session takes another. Used by one thread at a time.
 *
 * <p>The trap: without a global transaction the adapter rolls back, at a time that it does not tell.
 */
final class MovingEndpoint implements MessageEndpoint, MessageListener {
    /** For an adapter that keeps its endpoint, and calls nothing more after a delivery without a transaction. */
    private static final Duration UNTIL_ROLLED_BACK = Duration.ofMillis(250);

    private record Ended(MessageReference message, boolean heldBack, Optional<FailedDelivery> failure) { }

    private final String port;
    private final GatedEndpoint endpoint;
    private final boolean global;
    private final Activation activation;
    private final Requeue requeue;
    private final DeliveryObserver observer;
    private final AtomicReference<Ended> unfinished = new AtomicReference<>();
    private boolean begun;
    private MessageReference current; // null until a message has arrived
    private boolean heldBack;

    MovingEndpoint(String port, GatedEndpoint endpoint, boolean global, Activation activation, Requeue requeue,
                   DeliveryObserver observer) {
        this.port = port;
        this.endpoint = endpoint;
        this.global = global;
        this.activation = activation;
        this.requeue = requeue;
        this.observer = observer;
    }

    @Override
    public void beforeDelivery(Method method) throws NoSuchMethodException, ResourceException {
        prepare();
        endpoint.beforeDelivery(method);
        begun = true;
    }

    private void prepare() throws ResourceException {
        finish();
        current = null;
        heldBack = false;
        if (!observer.offered()) {
            throw new ResourceException("port " + port + " has had the one message that it asked for");
        }
    }

    @Override
    public void onMessage(Message message) {
        if (begun) {
            deliver(message);
            return;
        }
        try {
            deliverAlone(message);
        } catch (NoSuchMethodException | ResourceException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private void deliverAlone(Message message) throws NoSuchMethodException, ResourceException {
        if (global) {
            beforeDelivery(GatedEndpoint.ON_MESSAGE);
            try {
                deliver(message);
            } finally {
                afterDelivery();
            }
            return;
        }
        prepare();
        endpoint.enter();
        try {
            deliver(message);
        } finally {
            endpoint.leave();
            ended();
        }
    }

    private void deliver(Message message) {
        current = requeue.reference(message);
        observer.arrived();
        endpoint.identifiedBy(current.traits());
        if (!global && current.backoutCount() == 0 && !isPersistent(message)) {
            endpoint.alreadyAcknowledged(); // the client may have got it outside syncpoint
        } else if (requeue.holdsBack(current)) {
            heldBack = true;
            endpoint.forbidCommit();
            if (!global) {
                throw new IllegalStateException("port " + port + " is about to move message " + current);
            }
            return;
        }
        endpoint.onMessage(message);
    }

    private static boolean isPersistent(Message message) {
        try {
            return message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT;
        } catch (JMSException e) {
            return false;
        }
    }

    @Override
    public void afterDelivery() throws ResourceException {
        begun = false;
        try {
            endpoint.afterDelivery();
        } catch (ResourceException | RuntimeException e) {
            if (!heldBack) { // a server may throw for the rollback that the port has asked for
                throw e;
            }
        } finally {
            ended();
        }
    }

    private void ended() {
        if (current == null) {
            return;
        }
        Ended ended = new Ended(current, heldBack, endpoint.failure());
        current = null;
        unfinished.set(ended);
        if (global || !(heldBack || ended.failure().isPresent())) {
            finish();
        } else {
            activation.time().schedule(UNTIL_ROLLED_BACK, () -> {
                if (ended.equals(unfinished.get())) {
                    OwnThreads.start("mover", port, this::finish);
                }
            });
        }
    }

    private void finish() {
        Ended ended = unfinished.getAndSet(null);
        if (ended == null) {
            return;
        }
        try {
            if (ended.heldBack()) {
                requeue.moveHeldBack(ended.message());
            } else if (ended.failure().isPresent()) {
                keepFromThreshold(ended.message(), ended.failure().get());
                requeue.afterFailure(ended.message(), ended.failure().get());
            }
        } finally {
            observer.ended();
        }
    }

    /** With retryFor, the port cannot look at a message before its next delivery. A pause puts back by itself. */
    private void keepFromThreshold(MessageReference message, FailedDelivery failure) {
        FailureRecord record = activation.failures();
        if (!activation.isTrial() && record.needsPutBack(message.deliveryCount())
                && record.pendingMove(failure.key(), Integer.MAX_VALUE).isEmpty()) {
            record.owePutBack(MessageKey.of(failure), message.deliveryCount());
        }
    }

    @Override
    public void release() {
        try {
            endpoint.release();
        } finally {
            ended();
            finish();
        }
    }
}
