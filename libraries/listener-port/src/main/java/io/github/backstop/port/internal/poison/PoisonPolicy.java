// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.policy.DeliveryDecision;
import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.requeue.RequeueDecision;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.RetryCounting;
import java.util.Optional;

/**
 * Decides what happens to a message that has failed. It is a pure function, and the only place where thresholds are
 * applied: for every consumer, for wrapped adapters, for the interceptor and for {@code explain}.
 *
 * @param rule   the threshold in force; 0 if there is none
 * @param delays whether a failed message waits, and so lets others pass without being put back
 */
public record PoisonPolicy(RetryPolicy retries, RequeueRule rule, Detection detection, boolean delays) {
    /** Failures of one message after which others are tried, however far off its limits are. */
    private static final int MAX_RETRIES_WITHOUT_EVIDENCE = 5;

    /** How an outage is recognised. */
    public enum Detection {
        OFF,
        /** The port can neither choose messages nor put them back, so it has no evidence. */
        BY_CAUSE,
        BY_CAUSE_AND_EVIDENCE;

        public boolean isOn() {
            return this != OFF;
        }

        public boolean choosesMessages() {
            return this == BY_CAUSE_AND_EVIDENCE;
        }
    }

    /**
     * One failed delivery.
     *
     * @param count   failures of the message that count, this one included
     * @param cause   what the exception alone says
     * @param putBack whether the port has reset the message's backout count, so that only the port knows the true one
     */
    public record Failure(int count, Blame cause, boolean putBack) { }

    /** For whoever moves messages and has no port to stop. */
    public static PoisonPolicy moving(RequeueRule rule) {
        return new PoisonPolicy(new RetryPolicy(-1, RetryCounting.DELIVERIES), rule, Detection.OFF, false);
    }

    /**
     * Returns {@link Verdict.Deliver} or {@link Verdict.Move}. Whoever moves right after a failure asks about the
     * delivery that would follow.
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

    public Blame blame(Blame cause, Evidence evidence) {
        if (cause.isOnMessage()) {
            return cause;
        } else if (detection == Detection.OFF) {
            return Blame.MESSAGE;
        } else if (evidence.paused()) {
            return Blame.ENVIRONMENT;
        } else if (evidence.failsAlone()) {
            return Blame.MESSAGE;
        } else if (cause == Blame.ENVIRONMENT && !evidence.tolerated()) {
            return Blame.ENVIRONMENT;
        }
        return detection == Detection.BY_CAUSE ? Blame.MESSAGE : Blame.UNKNOWN;
    }

    /** A message that reaches its threshold by the provider's count is left to {@link #beforeDelivery}. */
    public Verdict afterFailure(Failure failure, Evidence evidence) {
        return switch (blame(failure.cause(), evidence)) {
            case POISON -> new Verdict.Move(1, "");
            case ENVIRONMENT -> new Verdict.Pause(false);
            case MESSAGE -> counted(failure);
            case UNKNOWN -> undecided(failure, evidence);
        };
    }

    private Verdict counted(Failure failure) {
        if (stops(failure)) {
            return Verdict.STOP;
        }
        return failure.putBack() ? beforeDelivery(failure.count() + 1, Optional.empty()) : Verdict.DELIVER;
    }

    private Verdict undecided(Failure failure, Evidence evidence) {
        int count = failure.count();
        boolean lastChance = rule.isPoison(count) && evidence.suspects() > 1 && !evidence.othersRunning();
        if (lastChance || evidence.suspects() >= evidence.maxSuspects() || stops(failure)
                || (rule.threshold() == 0 && count >= MAX_RETRIES_WITHOUT_EVIDENCE)) {
            return new Verdict.Pause(true);
        } else if (!delays && givesWay(failure)) {
            return Verdict.PUT_BACK;
        }
        return counted(failure);
    }

    /** Once, before its last permitted delivery; or later, if it has had that failure elsewhere. */
    private boolean givesWay(Failure failure) {
        int due = Math.min(rule.threshold() - 1, MAX_RETRIES_WITHOUT_EVIDENCE);
        return rule.threshold() > 0 && (failure.count() == due || (failure.count() > due && !failure.putBack()));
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
