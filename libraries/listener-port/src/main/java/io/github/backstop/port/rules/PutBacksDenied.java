// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;

/**
 * The port's user may not put messages back on its queue.
 *
 * @param needs the authorities that it lacks, in words
 */
public record PutBacksDenied(String needs) implements Fact {

    @Override
    public void check(PortSettings settings, DestinationFacts known) {
        for (Fact other : known.learnt()) {
            if (other instanceof QueueThreshold queue && queue.needsPutBacks(settings)) {
                InvalidPropertyException refusal =
                        OutageRules.refusedPause(settings, ", unless the port's user has " + needs);
                throw PortMode.requested(settings).isTimed() ? refusal.orRun(queue.alter(0)) : refusal;
            }
        }
    }
}
