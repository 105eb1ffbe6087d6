// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;
import java.util.concurrent.TimeUnit;

/**
 * IBM's connection consumer logs in to move a message, twice if it is refused, and outside the limit on refused
 * logins. So before it can see a message that has reached BOTHRESH, the port sends that login itself. After a refusal
 * the port closes the consumer and recovers, as the failed move would have made it do. Thread safe.
 *
 * <p>{@link RefusedLoginFilter} covers the messages that fail elsewhere.
 */
public final class ConsumerLogin {
    /** A run of poison costs one such login in this time. */
    private static final long TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Refusal(Thread delivery, JMSException cause) { }

    private final DeliveryLoop loop;
    private volatile PortQueue queue; // null unless IBM's consumer is open and its queue is known
    private volatile long trustedUntil;
    private volatile boolean filtered;
    private volatile Refusal refusal;

    ConsumerLogin(DeliveryLoop loop) {
        this.loop = loop;
        trustedUntil = loop.time().nanos();
    }

    /** Call it once the consumer is open. A subscription's queue is asked now, while the login is accepted. */
    public void guard(RefusedLoginFilter.Target consumer) {
        PortDestination destination = loop.source().destination();
        try {
            queue = destination instanceof PortQueue own ? own : ManagedQueue.inquired(loop);
        } catch (JMSException | MQException e) { // doctor prints the grant
            AdapterMessage.INQUIRY_FAILED.debug(loop.source().port(), destination, MqFailure.of(e).text());
            return;
        }
        if (!destination.isNonDurable() || (destination instanceof PortTopic topic && topic.subscription().shared())) {
            new RefusedLoginFilter(loop, queue, consumer).watch();
        }
    }

    /** A filtered consumer sees no poison. */
    void setFiltered(boolean value) {
        filtered = value;
    }

    /** Returns whether a rollback of this message would make the consumer log in. Never asks the queue manager. */
    boolean isNeededFor(MessageReference message) {
        return !filtered && queue != null && queue.origin().isKnownAsPoison(message.deliveryCount());
    }

    /** Call it while the consumer cannot see the message: it is locked, or the consumer waits for a session. */
    void send(Thread delivery) {
        if (refusal == null && (!loop.isOpen() || loop.reports.isLost() || wasJustAccepted())) {
            return;
        }
        MqConnections.tryLogin(loop.connection()).ifPresentOrElse(cause -> closeConsumer(new Refusal(delivery, cause)),
                () -> trustedUntil = loop.time().nanos() + TRUSTED_NANOS);
    }

    private boolean wasJustAccepted() {
        return loop.time().nanos() - trustedUntil < 0 && MqConnections.sinceRefusal(loop.connection()).isEmpty();
    }

    private void closeConsumer(Refusal refused) {
        refusal = refused;
        loop.stopDelivering();
        loop.closeFinders();
        if (!refused.delivery().equals(Thread.currentThread())) { // at a timeout, the delivery may be over already
            loop.reports.connectionLost(refused.cause());
        }
    }

    /** A refusal is reported only now, or the port would blame the lost connection and not count the failure. */
    void deliveryEnded() {
        Refusal last = refusal;
        if (last != null && last.delivery().equals(Thread.currentThread())) {
            loop.reports.connectionLost(last.cause());
        }
    }
}
