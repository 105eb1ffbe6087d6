// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.nonasf;

import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.time.Duration;

/** Finds a message by receiving it: the transaction begins, then the wait. */
record ReceivingFinder(DeliveryLoop loop, Duration timeout, boolean rollbackEnabled) implements Finder {

    /** Stopping the connection ends only the waits of that moment, so a session that comes later waits in parts. */
    private static final long LONGEST_PART_MILLIS = 5_000;

    @Override
    public void start() {
        loop.receive(this::receive);
    }

    /** A local transaction takes a batch; a failing message takes the others back with it. */
    private void receive(PooledSession session, Fetch.Bean bean) throws JMSException {
        int left = session.isLocallyTransacted() && rollbackEnabled ? loop.settings().maximumMessages() : 1;
        Message message = ContextLoader.callAsAdapter(() -> awaitOrCancel(session));
        if (message != null && session.isLocallyTransacted() && !rollbackEnabled) {
            session.jms().commit(); // as an acknowledging session would, before the bean runs
        }
        while (message != null && bean.deliver(message) && --left > 0) {
            message = session.consumer().receiveNoWait();
        }
    }

    /**
     * When another socket of the connection breaks, IBM's client ends the wait but leaves its get outstanding. That
     * get could take a message after the transaction has ended, and nothing would back it out. Closing cancels it.
     */
    private Message awaitOrCancel(PooledSession session) throws JMSException {
        try {
            return await(session.consumer());
        } catch (JMSException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                try {
                    session.closeConsumer();
                } catch (JMSException | RuntimeException reportedAlthoughItArrives) {
                    e.addSuppressed(reportedAlthoughItArrives);
                }
            }
            throw e;
        }
    }

    private Message await(MessageConsumer consumer) throws JMSException {
        long left = timeout.toMillis();
        Message message;
        do {
            message = consumer.receive(Math.min(left, LONGEST_PART_MILLIS));
            left -= LONGEST_PART_MILLIS;
        } while (message == null && left > 0 && loop.isOpen());
        return message;
    }

    @Override
    public void close() throws JMSException {
        loop.connection().stop();
    }
}
