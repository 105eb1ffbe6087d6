// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.port.internal.poison.Trial;
import io.github.backstop.ra.loader.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Carries out the steps of a {@link Trial} with the loop's one session. */
final class TrialFinder implements Finder {
    private final DeliveryLoop loop;
    private final Trial trial;
    private List<String> sample; // null until a witness is needed

    TrialFinder(DeliveryLoop loop, Trial trial) {
        this.loop = loop;
        this.trial = trial;
    }

    @Override
    public void start() {
        loop.repeat(this::step, () -> { });
    }

    /** The session is free again only when the delivery before has been judged and its message put back. */
    private void step() throws JMSException, MQException {
        PooledSession session = loop.takeSession();
        List<String> conditions = null;
        try {
            conditions = conditions(trial.next());
        } finally {
            if (conditions == null) {
                loop.giveBack(session);
            }
        }
        if (conditions == null) {
            loop.activation.trialEnded();
            loop.pause(Duration.ofDays(1)); // until the port closes this consumer
        } else {
            List<String> chosen = conditions;
            loop.dispatch(session, (own, bean) -> fetch(own, bean, chosen));
        }
    }

    /** Returns the selectors to try in turn, where null selects any message; or null if the trial is over. */
    private List<String> conditions(Trial.Step step) throws MQException {
        String selector = loop.source().selector();
        boolean byId = loop.access().byId();
        String suspect = byId ? JmsLookup.selector(trial.suspect().message().id(), selector) : selector;
        return switch (step) {
            case DONE -> null;
            case FIRST -> Arrays.asList(suspect, selector);
            case SUSPECT -> Collections.singletonList(suspect);
            case WITNESS -> witness(selector, byId);
        };
    }

    /** The port's selector may exclude the chosen message, and its id may be the suspect's too. */
    private List<String> witness(String selector, boolean byId) throws MQException {
        if (sample == null) {
            try (DescriptorBrowser browser = DescriptorBrowser.open(loop, CMQC.MQOO_BROWSE)) {
                sample = new ArrayList<>(browser.list(null, CMQC.MQGMO_NONE, trial.sampleSize()).stream()
                        .map(MessageReference::messageId).toList());
            }
        }
        String suspect = trial.suspect().message().id();
        Optional<String> chosen = trial.chooseWitness(sample);
        if (chosen.isEmpty()) {
            return List.of();
        }
        sample.remove(sample.lastIndexOf(chosen.get()));
        String fresh = JmsLookup.both(DirectReceiver.NEVER_BACKED_OUT, selector);
        if (!byId || chosen.get().equals(suspect)) {
            return List.of(fresh);
        }
        return List.of(JmsLookup.selector(chosen.get(), selector),
                JmsLookup.both("JMSMessageID <> '" + suspect + "'", selector));
    }

    private void fetch(PooledSession session, Fetch.Bean bean, List<String> conditions) throws JMSException {
        trial.deliverOnThisThread();
        for (String condition : conditions) {
            Message message = ContextLoader.callAsAdapter(() -> {
                try (MessageConsumer consumer = loop.source().destination().consumer(session.jms(), condition)) {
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

    @Override
    public void close() {
        // the search ends with the loop, and holds nothing open
    }
}
