// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.policy.DeliveryDecision;
import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.requeue.RequeueDecision;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.RetryCounting;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides what happens to a message that has failed. It is a pure function, and the only place where thresholds and
 * {@code retryFor} are applied: for every consumer, for wrapped adapters, for the interceptor and for {@code explain}.
 * This class counts every failure against its message, as WebSphere does. {@link #of} chooses among the others.
 */
public sealed class PoisonPolicy permits OutagePolicy, TimedPolicy {

    /** This many failing messages suggest an outage. More would waste calls; fewer are often just poison. */
    static final int SEVERAL = 5;

    /** Who waits before a failed message is delivered again. */
    public enum Mode {
        /** Nobody. */
        IMMEDIATE,
        /** The message, while others pass it. */
        FLOW,
        /** The whole port. */
        ORDERED
    }

    /**
     * One failed delivery.
     *
     * @param count     failures of the message that count, this one included
     * @param cause     what the exception alone says
     * @param putBack   whether the port has reset the backout count, so that only its own count is right
     * @param failedFor how long it has failed, as counted towards {@code retryFor}
     */
    public record Failure(int count, Blame cause, boolean putBack, Duration failedFor) { }

    private final RetryPolicy retries;
    private final RequeueRule rule;
    private final boolean chooses;
    private final Mode mode;
    private final Duration retryFor;

    PoisonPolicy(PortSettings settings, int threshold, boolean chooses, Mode mode) {
        this(RetryPolicy.of(settings), new RequeueRule(threshold, ""), chooses, mode, settings.retryFor());
    }

    private PoisonPolicy(RetryPolicy retries, RequeueRule rule, boolean chooses, Mode mode, Duration retryFor) {
        this.retries = retries;
        this.rule = rule;
        this.chooses = chooses;
        this.mode = mode;
        this.retryFor = retryFor;
    }

    /**
     * @param threshold the lower of the port's and the queue's; 0 if there is none
     * @param chooses   whether the consumer can fetch a given message in a pause
     * @param passes    whether it can also let others pass a message while the port runs
     */
    public static PoisonPolicy of(PortSettings settings, int threshold, boolean chooses, boolean passes) {
        if (settings.retryFor().isZero()) {
            Mode mode = settings.redeliveryDelay().isZero() ? Mode.IMMEDIATE : Mode.FLOW;
            return settings.outageDetection() ? new OutagePolicy(settings, threshold, chooses, mode)
                    : new PoisonPolicy(settings, threshold, false, mode);
        }
        // A threshold calls for put-backs, with which the order cannot be kept.
        return !passes || (settings.keepOrder() && threshold == 0)
                ? new TimedPolicy.Ordered(settings, threshold, chooses)
                : new TimedPolicy.Flow(settings, threshold, chooses);
    }

    /** Returns a policy that only applies the threshold, for callers without a port. */
    public static PoisonPolicy moving(RequeueRule rule) {
        return new PoisonPolicy(new RetryPolicy(-1, RetryCounting.DELIVERIES), rule, false, Mode.IMMEDIATE,
                Duration.ZERO);
    }

    public RetryPolicy retries() {
        return retries;
    }

    /** Returns the rule with the threshold in force, which is 0 if there is none. */
    public RequeueRule rule() {
        return rule;
    }

    public Mode mode() {
        return mode;
    }

    /** Zero if failures are counted instead of timed. */
    public Duration retryFor() {
        return retryFor;
    }

    /**
     * Returns whether the port fetches chosen messages as evidence of an outage. Otherwise it judges by the exceptions
     * alone.
     */
    public boolean choosesMessages() {
        return chooses;
    }

    /** Returns whether time decides, and not the number of failures. */
    public boolean isTimed() {
        return !retryFor.isZero();
    }

    /** Returns whether failures that do not count have to be taken off a message's backout count. */
    public boolean putsBack() {
        return chooses && rule.threshold() > 0;
    }

    /** See {@link FailureRecord#needsPutBack(int)}. */
    boolean needsPutBack(int backoutCount) {
        return false;
    }

    /** Returns whether one more failure would take a message with that backout count to the threshold. */
    public boolean isLastDelivery(int backoutCount) {
        return rule.isPoison(backoutCount + 1);
    }

    /**
     * Returns {@link Verdict.Deliver} or {@link Verdict.Move}. To move a message right after its failure, pass the
     * number of its next delivery.
     *
     * @param number  of the delivery; the first is 1
     * @param pending a move that an earlier delivery has left to do
     */
    public Verdict beforeDelivery(int number, Optional<Verdict.Move> pending) {
        if (pending.isPresent()) {
            return pending.get();
        }
        return RequeueDecision.beforeDelivery(rule, number) == RequeueDecision.MOVE
                ? new Verdict.Move(rule.threshold(), "") : Verdict.DELIVER;
    }

    /** A failure counts towards the limits only if this returns {@link Blame#MESSAGE}. */
    public Blame blame(Blame cause, Evidence evidence) {
        if (cause == Blame.POISON) {
            return cause;
        }
        return evidence.overruled() ? Blame.MESSAGE : weigh(cause, evidence);
    }

    Blame weigh(Blame cause, Evidence evidence) {
        return Blame.MESSAGE;
    }

    /** A message that reaches its threshold by the provider's count is left to {@link #beforeDelivery}. */
    public Verdict afterFailure(Failure failure, Evidence evidence) {
        Blame blame = blame(failure.cause(), evidence);
        return blame == Blame.POISON ? new Verdict.Move(1, "") : decide(failure, blame, evidence);
    }

    Verdict decide(Failure failure, Blame blame, Evidence evidence) {
        return stops(failure.count()) ? Verdict.STOP : Verdict.DELIVER;
    }

    public boolean isOverdue(Duration failedFor) {
        return failedFor.compareTo(retryFor) >= 0;
    }

    public Verdict.Move overdue() {
        return Verdict.Move.because("it has failed for " + retryFor.toSeconds() + " s (retryFor)");
    }

    /**
     * After a put-back only the port knows that a message is due to be moved, and another session can get it first.
     * Such an extra delivery must not stop the port.
     */
    public boolean stops(Failure failure) {
        return stops(failure.count()) && !(failure.putBack() && rule.isPoison(failure.count() - 1));
    }

    public boolean stops(int count) {
        return retries.decide(count, DeliveryOutcome.ROLLED_BACK) instanceof DeliveryDecision.Stop;
    }
}
