// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.internal.poison.Choice;
import io.github.backstop.port.internal.poison.Trial;
import io.github.backstop.ra.loader.ContextLoader;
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

    TrialFinder(DeliveryLoop loop, Trial trial) {
        this.loop = loop;
        this.trial = trial;
        queue = loop.searched();
    }

    /** If the bean is suspended or its member is lost, the port must not wait for the rest of the trial. */
    @Override
    public void start() {
        loop.repeat(this::step, () -> trial.giveUp(Trial.Result.STILL_FAILING));
    }

    /** The session is free again only when the delivery before has been judged and its message put back. */
    private void step() throws JMSException, MQException {
        PooledSession session = loop.takeSession();
        Optional<List<Choice>> choices = Optional.empty();
        try {
            choices = trial.next(queue.queue().origin().queueManagerId() + "/" + queue.queue().name(), this::ids);
        } finally {
            if (choices.isEmpty()) {
                loop.giveBack(session);
            }
        }
        if (choices.isEmpty()) {
            loop.activation.trialEnded();
            loop.pause(Duration.ofDays(1)); // until the port closes this consumer
        } else {
            List<String> selectors = selectors(choices.get());
            loop.dispatch(session, (own, bean) -> fetch(own, bean, selectors));
        }
    }

    private List<String> ids(Optional<String> after, int most) throws MQException {
        if (!loop.access().byId()) {
            return List.of();
        }
        try (DescriptorBrowser browser = DescriptorBrowser.open(loop.source(), queue, CMQC.MQOO_BROWSE)) {
            return browser.idsAfter(after, most);
        }
    }

    /** An element is null if it selects any message. */
    private List<String> selectors(List<Choice> choices) {
        return choices.stream().map(choice -> JmsLookup.selector(choice, queue.selector(), loop.access().byId()))
                .toList();
    }

    private void fetch(PooledSession session, Fetch.Bean bean, List<String> selectors) throws JMSException {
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
                return;
            }
        }
        trial.noMessage();
    }
}
