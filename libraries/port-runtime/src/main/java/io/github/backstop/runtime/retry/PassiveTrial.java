// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.util.function.Supplier;

/** The trial of a port that cannot choose its messages. The first delivery that ends decides it. */
public final class PassiveTrial extends Trial {

    public PassiveTrial(Plan plan, FailureRecord record, Supplier<Object> entered) {
        super(plan, record, entered);
    }

    @Override
    public synchronized boolean isFor(Object ended) {
        return !isDone();
    }

    @Override
    int sampleLength() {
        return 0;
    }

    @Override
    boolean passesFirst() {
        return false;
    }
}
