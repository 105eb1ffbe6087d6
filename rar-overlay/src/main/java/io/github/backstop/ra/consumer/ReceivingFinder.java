// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.sending.Lender;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Finds a message by receiving it: the transaction begins, then the wait. Runs one delivery at a time. */
final class ReceivingFinder implements Finder, Fetch {

    /** Stopping the connection ends only the waits of that moment, so a session that comes later waits in parts. */
    private static final long LONGEST_PART_MILLIS = 5_000;

    private final DeliveryLoop loop;
    private final NonAsfConsumer settings;
    private final QueueAccess access;
    private final PoisonSweep sweep;
    /** Ids of the messages that this finder's failures have taken to the threshold. */
    private final Deque<String> toSweep = new ArrayDeque<>();
    private final List<String> inLastDelivery = new ArrayList<>();
    private long backoutsBefore;
    private boolean idle;

    ReceivingFinder(DeliveryLoop loop, NonAsfConsumer settings, QueueAccess access, PoisonSweep sweep) {
        this.loop = loop;
        this.settings = settings;
        this.access = access;
        this.sweep = sweep;
    }

    @Override
    public void start() {
        loop.receive(this);
    }

    @Override
    public void run(PooledSession session, Bean bean) throws JMSException {
        backoutsBefore = loop.backouts();
        try {
            Optional<String> poison = poisonSelector(session);
            if (poison.isPresent()) {
                sweep(session, poison.get(), bean);
            } else {
                receive(session, bean);
            }
        } catch (JMSException | RuntimeException | Error e) {
            sweep.lookSoon();
            if (loop.heap().note(e)) {
                endOtherWaits();
            }
            throw e;
        }
    }

    private Optional<String> poisonSelector(PooledSession session) throws JMSException {
        String id = toSweep.poll();
        Optional<String> failed = id == null ? Optional.empty() : ContextLoader.callAsAdapter(() -> {
            sweep.findSubscriptionQueue(session);
            return sweep.selectorFor(id, access.byId());
        });
        if (failed.isPresent()) {
            return failed;
        }
        // nobody else can back out a message of an exclusive queue
        return sweep.dueLook(idle && !access.exclusive())
                .filter(selector -> !loop.requeue().moveSelectedBeforeClient(selector));
    }

    /** A message comes only if BOTHRESH was raised or another message has the same id. It is delivered as usual. */
    private void sweep(PooledSession session, String selector, Bean bean) throws JMSException {
        Message message = ContextLoader.callAsAdapter(() -> {
            if (access.exclusive()) {
                session.closeConsumer();
            }
            try (MessageConsumer consumer = sweep.consumer(session.jms(), selector)) {
                return consumer.receiveNoWait();
            }
        });
        if (message != null) {
            sweep.lookSoon();
            deliver(message, bean);
        }
    }

    /** A local transaction takes a batch; a failing message takes the others back with it. */
    private void receive(PooledSession session, Bean bean) throws JMSException {
        boolean rollsBack = settings.rollbackEnabled();
        int left = session.isLocallyTransacted() && rollsBack && settings.batches()
                ? loop.wantedBatchSize() : 1;
        Message message = ContextLoader.callAsAdapter(() -> awaitOrCancel(session));
        idle = message == null;
        if (message != null && session.isLocallyTransacted() && !rollsBack) {
            session.jms().commit(); // as an acknowledging session would, before the bean runs
        }
        while (message != null && deliver(message, bean) && --left > 0 && !loop.activation().isDraining()) {
            message = session.consumer().receiveNoWait();
        }
    }

    private boolean deliver(Message message, Bean bean) throws JMSException {
        sweep.delivering(message).ifPresent(inLastDelivery::add);
        return bean.deliver(message);
    }

    /** The failure may have been another session's; the sweep then finds nothing. */
    @Override
    public void finished() {
        for (String id : inLastDelivery) {
            sweep.delivered(id);
            if (loop.backouts() != backoutsBefore && !loop.requeue().hasJustMoved(id)) {
                toSweep.add(id);
            }
        }
        inLastDelivery.clear();
    }

    /** Each waiting session would take the message after the rollback, fail too and raise its count. */
    private void endOtherWaits() throws JMSException {
        loop.connection().stop();
        if (loop.isOpen()) {
            loop.connection().start();
        }
    }

    /**
     * When another socket of the connection breaks, IBM's client ends the wait but leaves its get outstanding. That
     * get could take a message after the transaction has ended, and nothing would back it out. Closing cancels it.
     */
    private Message awaitOrCancel(PooledSession session) throws JMSException {
        try {
            return await(session.consumer(sweep.usualSelector()), session.lender());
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

    /** @param lender null without a global transaction */
    private Message await(MessageConsumer consumer, Lender lender) throws JMSException {
        long left = settings.timeout().toMillis();
        Message message;
        do {
            boolean keepsQueues = lender != null && lender.keepsQueues();
            long part = Math.min(left, keepsQueues ? Lender.KEEPS_QUEUES.toMillis() : LONGEST_PART_MILLIS);
            message = consumer.receive(part);
            left -= part;
            if (message == null && keepsQueues) {
                lender.closeQueues(); // no other thread can while the session waits
            }
        } while (message == null && left > 0 && loop.isOpen() && loop.heap().mayGet());
        return message;
    }

    @Override
    public void close() throws JMSException {
        loop.connection().stop();
    }
}
