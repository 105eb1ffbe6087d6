// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.verdict;

import java.util.Optional;

/** Counts failures like {@link PoisonPolicy}, except those that an outage has caused. */
final class OutagePolicy extends PoisonPolicy {

    /** After so many failures of one message, others are tried, even if no limit is near. */
    private static final int MAX_RETRIES_WITHOUT_EVIDENCE = 5;

    OutagePolicy(PortMode mode) {
        super(mode);
    }

    @Override
    Blame weigh(Blame cause, Evidence evidence) {
        if (evidence.paused()) {
            return Blame.ENVIRONMENT;
        } else if (cause == Blame.MESSAGE || evidence.failsAlone()) {
            return Blame.MESSAGE;
        } else if (cause == Blame.ENVIRONMENT && evidence.badMessagesAhead() == 0) {
            return Blame.ENVIRONMENT;
        }
        return mode().triesOtherMessages() ? Blame.UNKNOWN : Blame.MESSAGE;
    }

    @Override
    Verdict decide(Failure failure, Blame blame, Evidence evidence) {
        return switch (blame) {
            case ENVIRONMENT -> new Verdict.Pause(false);
            case UNKNOWN -> undecided(failure, evidence);
            // The kind of an exception is only a hint: a parser also fails on a service's error page.
            default -> mode().triesOtherMessages() && !evidence.failsAlone() && severalFail(evidence)
                    ? new Verdict.Pause(true) : counted(failure);
        };
    }

    private static boolean severalFail(Evidence evidence) {
        return evidence.suspects() >= SEVERAL + evidence.badMessagesAhead();
    }

    private Verdict counted(Failure failure) {
        if (stops(failure)) {
            return Verdict.STOP;
        }
        return failure.putBack() ? beforeDelivery(failure.count() + 1, Optional.empty()) : Verdict.DELIVER;
    }

    private Verdict undecided(Failure failure, Evidence evidence) {
        int count = failure.count();
        boolean lastChance = rule().isPoison(count) && evidence.suspects() > 1 && !evidence.othersRunning();
        if (lastChance || severalFail(evidence) || stops(failure)
                || (rule().threshold() == 0 && count >= MAX_RETRIES_WITHOUT_EVIDENCE)) {
            return new Verdict.Pause(true);
        } else if (!mode().delaysMessages() && givesWay(failure)) {
            return Verdict.PUT_BACK;
        }
        return counted(failure);
    }

    /**
     * A message is put back once, so that others are tried before its last permitted delivery. If another server
     * had the failure at which that was due, this server makes the put-back at the next failure.
     */
    private boolean givesWay(Failure failure) {
        int due = Math.min(rule().threshold() - 1, MAX_RETRIES_WITHOUT_EVIDENCE);
        return rule().threshold() > 0 && (failure.count() == due || (failure.count() > due && !failure.putBack()));
    }
}
