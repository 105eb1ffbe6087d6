// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.runtime.retry.Trial;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Carries out the steps of a {@link Trial} with the loop's one session. */
final class TrialFinder implements Finder {

    private final DeliveryLoop loop;
    private final Trial trial;
    private final SearchedQueue queue;
    private final TrialQueue messages;
    private volatile boolean missed;

    TrialFinder(DeliveryLoop loop, Trial trial) {
        this.loop = loop;
        this.trial = trial;
        queue = loop.searched();
        messages = new TrialQueue(SelectorCheck.of(loop), queue.selector(), loop.access().byId(), loop.activation,
                trial);
    }

    /** If the bean is suspended or its member is lost, the port must not wait for the rest of the trial. */
    @Override
    public void start() {
        loop.repeat(this::step, () -> trial.giveUp(Trial.Result.STILL_FAILING));
    }

    /** The session is free again only when the delivery before has been judged and its message put back. */
    private void step() throws JMSException, MQException {
        PooledSession session = loop.takeSession();
        Fetch fetch = null;
        try {
            fetch = nextFetch();
        } finally {
            if (fetch == null) {
                loop.giveBack(session);
            }
        }
        if (fetch == null) {
            loop.pause(Duration.ofDays(1)); // until the port closes this consumer
        } else {
            loop.dispatch(session, fetch);
        }
    }

    /** Returns null when the trial is over. If a browsed message has gone before its get, the step is repeated. */
    private Fetch nextFetch() throws JMSException, MQException {
        Optional<String> browsed = missed ? messages.afterMiss() : Optional.empty();
        missed = false;
        if (browsed.isPresent()) {
            return (session, bean) -> fetch(session, bean, List.of(browsed.get()));
        } else if (!messages.nextStep()) {
            return null;
        }
        List<String> selectors = messages.selectors();
        return (session, bean) -> missed = !fetch(session, bean, selectors);
    }

    private boolean fetch(PooledSession session, Fetch.Bean bean, List<String> selectors) throws JMSException {
        trial.deliverOnThisThread();
        for (String selector : selectors) {
            Message message = ContextLoader.callAsAdapter(() -> {
                if (loop.access().exclusive()) { // held through the delivery, or a standby would take the next message
                    return session.consumer(selector).receiveNoWait();
                }
                try (MessageConsumer consumer = queue.queue().consumer(session.jms(), selector)) {
                    return consumer.receiveNoWait();
                }
            });
            if (message != null) {
                bean.deliver(message);
                return true;
            }
        }
        return false;
    }
}
