// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.dlq.rules.Action;
import io.github.backstop.dlq.rules.Attempt;
import io.github.backstop.dlq.rules.ControlData;
import io.github.backstop.dlq.rules.RulesTable;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Works through a dead-letter queue by a rules table (C-36), in the order of the queue. {@link #run} is
 * for one thread; {@link #cancel} for any.
 */
public final class DeadLetterHandler {
    /** Milliseconds that a look waits for a message: what a cancellation may take. */
    private static final int LOOK = 250;
    /** Seconds after which a queue is looked through again, where RETRYINT says 0: messages may come before others. */
    private static final int LEAST_INTERVAL = 1;

    private final MQQueueManager manager;
    private final String queue;
    private final RulesTable table;
    private final Consumer<String> report;
    private final Standing standing;
    private Consumer<Departure> departures = departure -> { };
    private boolean batches;
    private volatile boolean cancelled;
    private int taken;
    private int refused;
    private long idleSince;

    /**
     * @param manager used by nobody else meanwhile
     * @param queue   to be worked through
     * @param report  gets each line that there is to say
     */
    public DeadLetterHandler(MQQueueManager manager, String queue, RulesTable table, Consumer<String> report) {
        this(manager, queue, table, new Standing(), report);
    }

    /** @param standing of the same table on the same queue, from the handler before: its tries are counted on */
    public DeadLetterHandler(MQQueueManager manager, String queue, RulesTable table, Standing standing,
                             Consumer<String> report) {
        this.standing = standing;
        this.manager = manager;
        this.queue = queue;
        this.table = table;
        this.report = report;
    }

    public void tellDepartures(Consumer<Departure> listener) {
        departures = listener;
    }

    /** See {@link DeadLetterQueue#allowBatches}. It applies to {@link #run}. */
    void allowBatches(boolean noPortReadsIt) {
        batches = noPortReadsIt;
    }

    /** Ends {@link #run} after the current unit of work. */
    public void cancel() {
        cancelled = true;
    }

    /**
     * Returns when WAIT says so, or after {@link #cancel}.
     *
     * @throws MQException if queue or connection do not serve any longer; nothing is lost or doubled by that
     */
    public HandlerResult run() throws MQException {
        say(HandlerMessage.STARTED, queue, table.rules().size());
        try (DeadLetterQueue letters = DeadLetterQueue.open(manager, queue, DeadLetterQueue.AS_DEFINED)) {
            letters.allowBatches(batches);
            work(letters);
        }
        say(HandlerMessage.ENDED, queue, cancelled ? "it was cancelled" : "there is nothing left to do", taken,
                refused);
        return new HandlerResult(taken, refused, cancelled);
    }

    /**
     * Looks through the queue once; what is to be tried again later is left for a later call.
     *
     * @throws MQException as {@link #run}
     */
    public HandlerResult pass() throws MQException {
        try (DeadLetterQueue letters = DeadLetterQueue.open(manager, queue, DeadLetterQueue.AS_DEFINED)) {
            int there = letters.depth();
            Optional<Letter> next = there > 0 ? letters.next(0) : Optional.empty();
            for (int i = 0; i < there && next.isPresent() && !cancelled; i++) {
                handle(next.get(), letters);
                next = letters.next(0);
            }
            letters.flush(() -> cancelled);
            if (!cancelled) {
                standing.wholeQueueSeen();
            }
        }
        return new HandlerResult(taken, refused, cancelled);
    }

    private void work(DeadLetterQueue letters) throws MQException {
        idleSince = System.nanoTime();
        long lookedFrom = idleSince;
        int wait = 0;
        while (!cancelled) {
            Optional<Letter> next = letters.next(letters.scheduled() > 0 ? 0 : wait);
            if (next.isPresent()) {
                handle(next.get(), letters);
                continue;
            }
            letters.flush(() -> cancelled);
            if (wait == 0) { // the queue was looked through from its beginning
                standing.wholeQueueSeen();
                letters.closeTargets();
                wait = LOOK;
            }
            long untilNext = standing.untilNext();
            if (untilNext < 0 && isOver()) {
                return;
            }
            if (untilNext == 0 || System.nanoTime() - lookedFrom >= TimeUnit.SECONDS.toNanos(interval())) {
                letters.rewind();
                lookedFrom = System.nanoTime();
                wait = 0;
            }
        }
    }

    private int interval() {
        return Math.max(LEAST_INTERVAL, table.control().retryInterval());
    }

    private boolean isOver() {
        int seconds = table.control().waitInterval();
        return seconds != ControlData.FOR_EVER && System.nanoTime() - idleSince >= TimeUnit.SECONDS.toNanos(seconds);
    }

    /** The first try may share a unit of work with those of the next messages. */
    private void handle(Letter letter, DeadLetterQueue letters) throws MQException {
        String key = letter.key() + letters.currentName().qualifier();
        if (!standing.isDue(key)) {
            return;
        }
        if (letter.header().isEmpty()) {
            say(HandlerMessage.NO_HEADER, letter.messageId());
            standing.stays(key);
            return;
        }
        Attempt attempt = table.next(letter.facts(), standing.of(key));
        if (!ignores(letter, key, attempt)) {
            Instant began = Instant.now();
            letters.schedule(table.action(attempt), letter, () -> cancelled,
                    outcome -> goOn(letter, key, attempt, outcome, letters, began));
        }
    }

    /** Tries the next rules, for as long as the message is refused. */
    private void goOn(Letter letter, String key, Attempt first, Outcome ofFirst, DeadLetterQueue letters, Instant began)
            throws MQException {
        Attempt attempt = first;
        Outcome outcome = ofFirst;
        while (outcome.kind() == Outcome.Kind.REFUSED) {
            refused++;
            Action action = table.action(attempt);
            boolean again = table.isTriedAgain(attempt);
            say(HandlerMessage.REFUSED, letter.messageId(), reason(letter), destination(letter), line(attempt), action,
                    outcome.where(), refusal(outcome), again ? "is tried again in " + table.control().retryInterval()
                            + " seconds, try " + attempt.tries() + " of " + action.tries()
                            : "goes on to the next rule");
            standing.triedAgain(key, attempt, table.control().retryInterval());
            if (again || cancelled) {
                return;
            }
            attempt = table.next(letter.facts(), attempt);
            if (ignores(letter, key, attempt)) {
                return;
            }
            outcome = letters.perform(table.action(attempt), letter);
        }
        standing.left(key);
        if (outcome.kind() == Outcome.Kind.DONE) {
            taken++;
            idleSince = System.nanoTime();
            say(HandlerMessage.DONE, letter.messageId(), reason(letter), destination(letter), line(attempt),
                    table.action(attempt), outcome.where());
            String done = table.action(attempt).puts() ? "sent from " + queue + " to " + outcome.where()
                    : "discarded from " + queue;
            departures.accept(Departure.of(letter, began, done + " by the rule in line " + line(attempt), ""));
        }
    }

    private boolean ignores(Letter letter, String key, Attempt attempt) {
        if (table.action(attempt).kind() != Action.Kind.IGNORE) {
            return false;
        }
        say(HandlerMessage.LEFT, letter.messageId(), reason(letter), destination(letter), attempt.isNoneLeft()
                ? "no rule is left for it" : "the rule in line " + line(attempt) + " ignores it");
        standing.stays(key);
        return true;
    }

    private int line(Attempt attempt) {
        return table.rules().get(attempt.rule()).line();
    }

    private static String reason(Letter letter) {
        return Reasons.describe(letter.header().orElseThrow().reason());
    }

    private static String destination(Letter letter) {
        String queue = letter.header().orElseThrow().destinationQueue().strip();
        return queue.isEmpty() ? "no queue" : queue;
    }

    private static String refusal(Outcome outcome) {
        return outcome.reason() == 0 ? "nothing, as the message does not name a queue"
                : Reasons.describe(outcome.reason());
    }

    private void say(HandlerMessage message, Object... values) {
        report.accept(message.line(values));
    }
}
