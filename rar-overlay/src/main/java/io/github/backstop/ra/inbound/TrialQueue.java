// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.SideConnections;
import io.github.backstop.ra.requeue.ExpiryBrowser;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.retry.Choice;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.PassingTrial;
import io.github.backstop.runtime.retry.PresenceCheck;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import io.github.backstop.runtime.retry.Trial;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Finds the messages that a {@link Trial} asks for. Selectors do that at the same cost at any depth. A browse takes
 * their place where they are faulty, and confirms each miss that would get a message moved. For one thread at a time.
 */
public final class TrialQueue {

    /** For one choice. Each costs a round trip. */
    private static final int MOST_BROWSED = 1000;

    private final SelectorCheck check;
    private final PortQueue queue;
    private final String selector;
    private final boolean byId;
    private final Activation activation;
    private final Trial trial;
    private List<Choice> choices = List.of();
    private boolean faulty;
    private int browsed;

    /**
     * @param selector the port's own, or null
     * @param byId     see {@link QueueAccess#byId}
     */
    public TrialQueue(SelectorCheck check, String selector, boolean byId, Activation activation, Trial trial) {
        this.check = check;
        queue = check.queue();
        this.selector = selector;
        this.byId = byId;
        this.activation = activation;
        this.trial = trial;
    }

    /** Goes on to the next step. If there is none, it tells the port and returns false. */
    public boolean nextStep() throws MQException {
        choices = trial.next(name(), this::read).orElse(List.of());
        if (choices.isEmpty()) {
            if (byId && trial.result() == Trial.Result.STILL_FAILING) {
                lookForDeparted();
            }
            activation.trialEnded();
            // The port also waits on queues whose own messages have not failed.
            ExpiryBrowser.startIfNeeded(activation, check.connections(), queue.origin());
            return false;
        }
        faulty = byId && check.findsFault(trial.suspect().message().id(), !activation.mode().putsBack());
        return true;
    }

    /** Returns the selectors to try in turn, where null selects any message. If all miss, call {@link #afterMiss}. */
    public List<String> selectors() {
        if (faulty) {
            return List.of();
        } else if (!byId && trial instanceof PassingTrial) { // without its id, any message could pass
            return choices.stream().map(choice -> JmsLookup.scanning(choice.id().orElseThrow(),
                    JmsLookup.selector(choice, selector, false))).toList();
        }
        return choices.stream().map(choice -> JmsLookup.selector(choice, selector, byId)).toList();
    }

    /** Returns a selector for the step's message if a browse finds one. Otherwise it tells the trial. */
    public Optional<String> afterMiss() throws JMSException, MQException {
        boolean blames = trial.blamesWithoutMessage();
        boolean certain = true;
        for (Choice choice : faulty || blames ? choices : List.<Choice>of()) {
            MessageReference found = browse(choice);
            if (found != null && byId && choice.matches(found.messageId(), found.backoutCount())) {
                return Optional.of(selectorFor(found));
            }
            certain &= found == null;
        }
        if (blames && !certain) {
            trial.giveUp(Trial.Result.STILL_FAILING);
        } else {
            trial.noMessage();
        }
        return Optional.empty();
    }

    /** Returns the first message that matches, or the one at which the browse gave up; null if there is none. */
    private MessageReference browse(Choice choice) throws JMSException, MQException {
        browsed = 0;
        Predicate<MessageReference> ends = message -> choice.matches(message.messageId(), message.backoutCount())
                || ++browsed >= MOST_BROWSED;
        if (selector == null) {
            return descriptors(browser -> browser.search(byId ? choice.id().orElse(null) : null, 0, ends));
        }
        int threshold = faulty ? 0 : queue.origin().knownThreshold(); // a JMS browser moves a message at BOTHRESH
        return queue.origin().side(check.connections()).browse(session -> new JmsLookup(session, queue.queue())
                .search(JmsLookup.below(threshold, selector), ends));
    }

    /** The id alone works on any queue manager, but only for the first message that has it. */
    private String selectorFor(MessageReference message) throws MQException {
        MessageReference first = descriptors(browser -> browser.firstWithId(message.messageId()));
        boolean isFirst = first != null && first.backoutCount() == message.backoutCount()
                && first.isSameMessage(message);
        return JmsLookup.selector(message.messageId(), isFirst ? null
                : first == null ? selector : JmsLookup.below(message.backoutCount() + 1, selector));
    }

    /** While the port is paused, nothing else notices that a retrying message has expired or been taken. */
    private void lookForDeparted() {
        PresenceCheck presence = new PresenceCheck(activation.failures(), name(),
                () -> TimeUnit.NANOSECONDS.toMillis(activation.time().nanos()));
        try {
            if (presence.hasWork()) {
                descriptors(browser -> {
                    presence.run(id -> false, id -> report(presence, browser.firstWithId(id)));
                    return null;
                });
            }
        } catch (MQException e) { // the next attempt looks again
            AdapterMessage.PROVIDER_ERROR.debug(check.port(), MqFailure.of(e).text());
        }
    }

    private static boolean report(PresenceCheck presence, MessageReference found) {
        if (found != null) {
            presence.seen(new MessageKey(found.messageId(), Fingerprint.of(found.traits())), found.backoutCount());
        }
        return found != null;
    }

    /** Without gets by id, as on a z/OS shared queue that has no index, a sample would be of no use. */
    private List<Found> read(Optional<Found> first, int most) throws MQException {
        return !byId ? List.of() : ContextLoader.callAsAdapter(() ->
                DescriptorBrowser.read(check.port(), check.connections(), queue, first, most));
    }

    private <T> T descriptors(SideConnections.Call<DescriptorBrowser, T, MQException> call) throws MQException {
        return DescriptorBrowser.borrow(check.port(), check.connections(), queue, call);
    }

    private String name() {
        return queue.origin().queueManagerId() + "/" + queue.name();
    }
}
