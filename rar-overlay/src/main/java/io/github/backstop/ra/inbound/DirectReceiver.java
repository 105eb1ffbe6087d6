// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Receives the first message that has never been backed out, through a consumer that each session keeps open. Such a
 * message needs no decision: it is neither delayed nor at a threshold. All others are left to the finder.
 *
 * <p>The finder can deliver everything, so this switches itself off if the queue manager does not cooperate.
 */
public final class DirectReceiver {

    /** See "Message descriptor fields as properties" in IBM's documentation. */
    public static final String NEVER_BACKED_OUT = "Root.MQMD.BackoutCount = 0";
    private static final int MOST_OVERLOOKED = 3;

    private final DeliveryLoop loop;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final AtomicInteger overlooked = new AtomicInteger();
    private volatile boolean proven;

    DirectReceiver(DeliveryLoop loop) {
        this.loop = loop;
    }

    /** Returns whether sessions receive directly in place of the finder. */
    public boolean isEnabled() {
        return loop.type().receivesDirectly() && isPossible();
    }

    /** A second consumer of a topic would be a second subscriber, and one of an exclusive queue a lock. */
    boolean isPossible() {
        return loop.type().batches() && loop.source().destination() instanceof PortQueue
                && !loop.access().exclusive() && !failed.get();
    }

    /** Opens the session's consumer if necessary. Returns false if the session cannot receive directly. */
    public boolean open(PooledSession session) throws JMSException {
        if (isPossible() && session.directConsumer == null) {
            try {
                session.directConsumer = ContextLoader.callAsAdapter(() -> loop.source().destination()
                        .consumer(session.jms(), JmsLookup.both(NEVER_BACKED_OUT, loop.source().selector())));
            } catch (JMSException e) {
                MqFailure failure = MqFailure.of(e);
                if (failure.kind() == MqFailure.Kind.CONNECTION_LOST) {
                    throw e;
                }
                switchOff(failure.text());
            }
        }
        return isPossible();
    }

    /** Returns null at once if there is no such message. */
    public Message receive(PooledSession session) throws JMSException {
        Message message = ContextLoader.callAsAdapter(session.directConsumer::receiveNoWait);
        if (message != null) {
            proven = true;
            if (message.getJMSRedelivered()) {
                switchOff("the selector " + NEVER_BACKED_OUT + " matched a redelivered message");
            }
        }
        return message;
    }

    /** A message that has never been backed out had to be got by its id. */
    public void overlooked() {
        if (isEnabled() && !proven && overlooked.incrementAndGet() >= MOST_OVERLOOKED) {
            switchOff("the selector " + NEVER_BACKED_OUT + " matches no message");
        }
    }

    private void switchOff(String reason) {
        if (failed.compareAndSet(false, true) && loop.isOpen()) {
            InboundLog.NO_DIRECT_RECEIVE.log(loop.source().port(), reason);
        }
    }
}
