// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.dlq.rules.Action;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends dead letters back to where they should have gone, without their MQDLH, in the order of their queue. What
 * is refused stays where it is. It looks at the messages that are there when it begins: what comes straight back is not
 * sent again. {@link #run} is for one thread, the rest for any.
 */
public final class Redrive {

    /**
     * One message of a redrive.
     *
     * @param outcome of a dry run: null
     */
    public record Step(Letter letter, String where, Outcome outcome) {
    }

    private final MQQueueManager manager;
    private final String queue;
    private final RedriveOrder order;
    private final Consumer<Step> steps;
    private final Pace pace;
    private volatile RedriveProgress progress = RedriveProgress.BEGUN;

    /**
     * @param manager used by nobody else meanwhile
     * @param queue   where the dead letters are
     * @param steps   gets each message that matches, after it was handled
     */
    public Redrive(MQQueueManager manager, String queue, RedriveOrder order, Consumer<Step> steps) {
        this.manager = manager;
        this.queue = queue;
        this.order = order;
        this.steps = steps;
        pace = new Pace(order.perSecond());
    }

    /** Ends it after the current message; every message is where it was, or where it belongs. */
    public void cancel() {
        pace.cancel();
    }

    public RedriveProgress progress() {
        return progress;
    }

    /** It cannot even begin. */
    public void failed() {
        progress = progress.ended(RedriveProgress.State.FAILED);
    }

    /** @throws MQException if queue or connection do not serve any longer; nothing is lost or doubled by that */
    public RedriveProgress run() throws MQException {
        try (DeadLetterQueue letters = order.dryRun() ? DeadLetterQueue.browse(manager, queue)
                : DeadLetterQueue.open(manager, queue, DeadLetterQueue.SHARED)) {
            work(letters);
            progress = progress.ended(pace.isCancelled() ? RedriveProgress.State.CANCELLED
                    : RedriveProgress.State.DONE);
            return progress;
        } finally {
            if (progress.state() == RedriveProgress.State.RUNNING) {
                failed();
            }
        }
    }

    private void work(DeadLetterQueue letters) throws MQException {
        Optional<MessageName> name = order.messageId().map(id -> MessageName.of(id, order.qualifier()));
        int there = letters.depth();
        while (!pace.isCancelled() && progress.seen() < there && progress.matched() < order.most()) {
            Optional<Letter> next = letters.find(name, DeadLetterQueue.HEAD, this::matches);
            if (next.isEmpty()) {
                break;
            } else if (!matches(next.get())) {
                progress = progress.looked(false);
                continue;
            } else if (!order.dryRun() && !pace.next()) {
                return;
            }
            handle(next.get(), letters);
            if (name.isPresent()) {
                return;
            }
        }
        if (order.dryRun() && progress.matched() == order.most()) {
            progress = progress.outOf(there); // where the limit happened to be reached tells an operator nothing
        }
    }

    private boolean matches(Letter letter) {
        return letter.header().isPresent() && order.filter().matches(letter.facts());
    }

    private void handle(Letter letter, DeadLetterQueue letters) throws MQException {
        if (order.dryRun()) {
            progress = progress.looked(true).moved();
            steps.accept(new Step(letter, Action.REDRIVE.queueFor(letter.facts()), null));
            return;
        }
        Outcome outcome = letters.perform(Action.REDRIVE, letter);
        progress = progress.looked(true);
        if (outcome.kind() == Outcome.Kind.DONE) {
            progress = progress.moved();
        } else if (outcome.kind() == Outcome.Kind.REFUSED) {
            progress = progress.refused(outcome.where() + ": " + (outcome.reason() == 0
                    ? "the message names no queue" : Reasons.describe(outcome.reason())));
        }
        steps.accept(new Step(letter, outcome.where(), outcome));
    }
}
