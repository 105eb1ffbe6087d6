// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.runtime.retry.OrderedTrial;
import io.github.backstop.runtime.retry.Trial;
import java.util.function.Supplier;

/** The whole port waits at a failed message, to keep the order or because its consumer cannot pass one. */
final class OrderedStrategy extends Timed {

    OrderedStrategy(Parts parts) {
        super(parts);
    }

    /** Time always counts, because no other message runs that could show an outage. A trial precedes the move. */
    @Override
    boolean countsTime(Blame blame) {
        return true;
    }

    @Override
    public Trial trial(Trial.Plan plan, Supplier<Object> entered) {
        return new OrderedTrial(plan, record, entered);
    }
}
