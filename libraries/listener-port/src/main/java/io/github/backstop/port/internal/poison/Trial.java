// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One attempt of a paused port to find out whether the outage is over, with a few deliveries one after the other. If
 * the first message fails, others are tried. If one of them succeeds, the first is tried again: it either succeeds too,
 * or it is poison. Thread safe.
 */
public final class Trial {
    private static final int MAX_FAILED_WITNESSES = 3;
    private static final int MAX_STEPS = 16;
    /** An exhausted pool or a full queue lets single messages through, so one success proves little. */
    private static final int STRIKES_FOR_KNOWN_CAUSE = 3;
    private static final int FIRST_SAMPLE = 1000;
    private static final int FIRST_ATTEMPT_THAT_PASSES_THE_HEAD = 4;

    /** Which message to deliver next. */
    public enum Step {
        /** The suspect, or the first on the queue if it has gone. */
        FIRST,
        /** Another than the suspect: see {@link #chooseWitness}. */
        WITNESS,
        SUSPECT,
        /** None: the trial is over. */
        DONE
    }

    public enum Result {
        /** The message that was tried first has been processed. */
        RECOVERED,
        /** Nothing speaks for an outage any more: the queue is empty, or its first message has a fault of its own. */
        NO_EVIDENCE,
        /** Others succeed and the suspect does not, or nothing but the suspect has ever failed. */
        POISON,
        STILL_FAILING
    }

    /**
     * @param attempt    0 for the check of a suspected outage, then counted from 1
     * @param suspect    the message whose failure began the pause
     * @param failed     the messages that have failed in this pause
     * @param chooses    whether the consumer can fetch a given message
     * @param keepsOrder whether the port promises the order of the queue
     */
    public record Plan(int attempt, Suspect suspect, Set<MessageKey> failed, boolean chooses, boolean keepsOrder) { }

    private final Plan plan;
    private final FailureCounts counts;
    private Step step;
    private Result result = Result.STILL_FAILING;
    private Suspect suspect;
    private int steps;
    private int failedWitnesses;
    private boolean witnessSucceeded;
    private int witnessPosition;
    private int ahead;
    private Thread thread;

    public Trial(Plan plan, FailureCounts counts) {
        this.plan = plan;
        this.counts = counts;
        suspect = plan.suspect();
        step = plan.attempt() == 0 ? Step.WITNESS : Step.FIRST;
    }

    /** A step whose delivery ended undecided, as when another server took the message, is repeated. */
    public synchronized Step next() {
        if (++steps > MAX_STEPS) {
            step = Step.DONE;
        }
        return step;
    }

    /** The outcome of the delivery on this thread is that of the current step. */
    public synchronized void deliverOnThisThread() {
        thread = Thread.currentThread();
    }

    public synchronized boolean isFor(Thread delivering) {
        return step != Step.DONE && (!plan.chooses() || thread == delivering);
    }

    /** Returns how many messages to list for {@link #chooseWitness}: more at each attempt. */
    public int sampleSize() {
        return plan.keepsOrder() ? FIRST_SAMPLE
                : (int) Math.min(FailureCounts.MAX_MESSAGES, (long) FIRST_SAMPLE << Math.min(2 * plan.attempt(), 8));
    }

    /**
     * Chooses a message that is likely to be good: the last, then ones spread over the queue, and after a success its
     * neighbour. A port that keeps the order takes the nearest.
     *
     * @param ids of the first messages on the queue
     */
    public synchronized Optional<String> chooseWitness(List<String> ids) {
        int own = ids.indexOf(suspect.message().id());
        List<Integer> others = IntStream.range(0, ids.size()).filter(index -> index != own).boxed().toList();
        List<Integer> untried = others.stream().filter(index -> !counts.hasId(ids.get(index))).toList();
        List<Integer> choice = untried.isEmpty() ? others : untried;
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        witnessPosition = choice.get(place(choice, untried.isEmpty()));
        return Optional.of(ids.get(witnessPosition));
    }

    private int place(List<Integer> positions, boolean allFailed) {
        int turn = plan.attempt() * MAX_FAILED_WITNESSES + failedWitnesses;
        if (allFailed) {
            return turn % positions.size();
        } else if (plan.keepsOrder()) {
            return 0;
        } else if (witnessSucceeded) {
            return Math.max(0, (int) positions.stream().filter(position -> position < witnessPosition).count() - 1);
        } else if (failedWitnesses == 0) {
            return positions.size() - 1;
        }
        // The reversed bits of 1, 2, 3... are 1/2, 1/4, 3/4...
        int number = turn - plan.attempt();
        return (int) ((Integer.toUnsignedLong(Integer.reverse(number)) * positions.size()) >>> Integer.SIZE);
    }

    public synchronized void succeeded() {
        if (step == Step.WITNESS) {
            witnessSucceeded = true;
            ahead = Math.max(ahead, witnessPosition + 1);
            step = Step.SUSPECT;
        } else {
            end(Result.RECOVERED);
        }
    }

    /** The delivery failed, and nothing in its cause blames the message. */
    public synchronized void failed(Suspect failed) {
        if (step == Step.WITNESS && failed.message().equals(suspect.message())) {
            noMessage(); // the consumer could not get past it
            return;
        } else if (step == Step.WITNESS) {
            witnessFailed();
            return;
        }
        suspect = failed;
        if (step == Step.FIRST) {
            step = mayTryOthers() ? Step.WITNESS : Step.DONE;
            return;
        }
        counts.update(failed.message(), FailureCount::struck);
        if (!failed.known() || counts.of(failed.message()).strikes() >= STRIKES_FOR_KNOWN_CAUSE) {
            end(Result.POISON);
        } else {
            step = Step.WITNESS;
        }
    }

    /** Another message overtakes the first if the outage ends between the two, so an ordered port rarely tries one. */
    private boolean mayTryOthers() {
        return plan.chooses() && (!plan.keepsOrder()
                || (plan.attempt() >= FIRST_ATTEMPT_THAT_PASSES_THE_HEAD && Integer.bitCount(plan.attempt()) == 1));
    }

    /** The message has a fault of its own, which says nothing about the environment. */
    public synchronized void failedByItself() {
        if (step == Step.WITNESS) {
            witnessFailed();
        } else {
            end(Result.NO_EVIDENCE);
        }
    }

    private void witnessFailed() {
        witnessSucceeded = false;
        if (++failedWitnesses >= (plan.keepsOrder() ? 1 : MAX_FAILED_WITNESSES)) {
            step = Step.DONE;
        }
    }

    /** The queue has no message for the current step. */
    public synchronized void noMessage() {
        if (step != Step.WITNESS) {
            end(Result.NO_EVIDENCE);
            return;
        }
        boolean onlySuspect = failedWitnesses == 0 && plan.failed().stream().allMatch(suspect.message()::equals);
        end(onlySuspect && (witnessSucceeded || plan.attempt() == 0) ? Result.POISON : Result.STILL_FAILING);
    }

    private void end(Result how) {
        result = how;
        step = Step.DONE;
    }

    public synchronized boolean isDone() {
        return step == Step.DONE;
    }

    public synchronized Result result() {
        return result;
    }

    public synchronized Suspect suspect() {
        return suspect;
    }

    /** Returns the position of the last witness that succeeded, counted from 1; 0 if none did. */
    public synchronized int ahead() {
        return ahead;
    }
}
