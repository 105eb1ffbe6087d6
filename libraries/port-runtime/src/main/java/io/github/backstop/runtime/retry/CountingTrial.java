// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.verdict.Step;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The trial of a port that counts failures. It has to prove poison, because a wrong guess moves a good message. */
public final class CountingTrial extends Trial {

    /** An exhausted pool or a full queue lets some messages through, so one success does not prove poison. */
    private static final int STRIKES_FOR_KNOWN_CAUSE = 3;
    private static final int FIRST_ATTEMPT_THAT_PASSES_THE_HEAD = 4;
    private static final int SAMPLE = 1000;

    private final boolean keepsOrder;

    public CountingTrial(Plan plan, boolean keepsOrder, FailureRecord record, Supplier<Object> entered) {
        super(plan, record, entered);
        this.keepsOrder = keepsOrder;
    }

    @Override
    int sampleLength() {
        return keepsOrder ? 0 : SAMPLE;
    }

    /** Another message overtakes the first if the outage ends between the two, so an ordered port rarely tries one. */
    @Override
    boolean passesFirst() {
        return !keepsOrder
                || (plan.attempt() >= FIRST_ATTEMPT_THAT_PASSES_THE_HEAD && Integer.bitCount(plan.attempt()) == 1);
    }

    @Override
    List<Choice> others(String id, int below) {
        return keepsOrder ? List.of(Choice.fresh(Set.of()), Choice.except(Set.of(id), 0)) : super.others(id, below);
    }

    @Override
    void failedAfterSuccess() {
        record.states().update(suspect.message(), FailureCount::struck);
        step = Step.OTHER;
        if (!suspect.known() || record.states().of(suspect.message()).strikes() >= STRIKES_FOR_KNOWN_CAUSE) {
            end(Result.POISON);
        }
    }

    @Override
    Result withoutOther() {
        if (failedOthers > 0 || plan.failed() > 1) {
            return Result.STILL_FAILING;
        } else if (ahead() > 0) {
            return Result.POISON;
        }
        return plan.attempt() == 0 ? Result.ALONE : Result.STILL_FAILING;
    }
}
