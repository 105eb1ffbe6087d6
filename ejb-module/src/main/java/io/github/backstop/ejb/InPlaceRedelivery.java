// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import io.github.backstop.platform.ActiveMqSession;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Redelivers a message within one call, for an adapter that acknowledges it however the call ends. The call therefore
 * lasts until the bean succeeds, the message is moved, or the connection has ended and the broker has it back.
 */
final class InPlaceRedelivery implements AutoCloseable {

    private static final Duration FIRST_MOVE_RETRY = Duration.ofSeconds(1);
    private static final Duration LONGEST_MOVE_RETRY = Duration.ofSeconds(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ActiveMqSession session;
    private final BeanContext context;
    private final OwnTransaction own;
    private final DeliveryTransaction none = new DeliveryTransaction(null);
    private boolean interrupted;

    InPlaceRedelivery(ActiveMqSession session, BeanContext context) {
        this.session = session;
        this.context = context;
        own = new OwnTransaction(context, context.transactions());
    }

    Object deliver(BackoutGuard guard, InvocationContext call, Message message) throws Exception {
        // the bean may read, change or forward the one it gets
        Message original = (Message) ActiveMqSession.copy(message);
        Optional<Duration> delay = Optional.empty();
        BackoutGuard.Delivery delivery = guard.begin(original);
        while (!guard.isPoison(delivery)) {
            try {
                return new GuardedDelivery(guard, delivery, none).proceed(() -> own.endedBy(call));
            } catch (Exception | Error failure) {
                EjbMessage.RETRYING.logFailure(failure, guard.bean(), delivery.number(), delivery.messageId());
                delay = Optional.of(session.redeliveryDelay(delay));
                if (!pause(delay.get())) {
                    throw failure;
                }
            }
            ActiveMqSession.markRedelivered(original);
            call.setParameters(new Object[] {ActiveMqSession.copy(original)});
            delivery = guard.begin(original);
        }
        move(guard, original, delivery);
        return null;
    }

    /** Waits for the end of the connection, so that a message that cannot be handled is not acknowledged. */
    void holdUntilDisconnected() {
        boolean connected = true;
        while (connected) {
            connected = pause(LONGEST_MOVE_RETRY);
        }
    }

    private void move(BackoutGuard guard, Message message, BackoutGuard.Delivery delivery) {
        if (own.isOpen()) { // the copy would be rolled back with it
            EjbMessage.NOT_MOVED.log(guard.bean(), delivery.messageId(), delivery.failures(),
                    "the bean's transaction cannot be ended");
            holdUntilDisconnected();
            return;
        }
        Duration delay = FIRST_MOVE_RETRY;
        while (true) {
            try {
                new BackoutMove(guard, context).attempt(message, delivery, none);
                return;
            } catch (RuntimeException | Error notMoved) {
                if (!pause(delay)) {
                    throw notMoved;
                }
            }
            Duration doubled = delay.multipliedBy(2);
            delay = doubled.compareTo(LONGEST_MOVE_RETRY) < 0 ? doubled : LONGEST_MOVE_RETRY;
        }
    }

    /** Returns false as soon as the connection has ended. An interrupt must not end the call, so it is put off. */
    private boolean pause(Duration delay) {
        long end = System.nanoTime() + delay.toNanos();
        for (long left = delay.toNanos(); left > 0 && session.isConnected(); left = end - System.nanoTime()) {
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(left, POLL_NANOS));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        return session.isConnected();
    }

    /** Restores an interrupt that was put off. Any earlier, it would fail the sends of the move. */
    @Override
    public void close() {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
