// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.RequeueRule;
import java.util.Optional;

/**
 * What a port with {@code engine=AUTO} has found when it chose its consumer.
 *
 * @param queueManager tells the members of a group apart
 * @param rule         BOTHRESH and BOQNAME; empty if they are unknown, or only IBM's consumer fits the queue
 */
public record ConsumerChoice(String queueManager, Optional<RequeueRule> rule) implements Fact {

    @Override
    public boolean replaces(Fact earlier) {
        return earlier instanceof ConsumerChoice other && other.queueManager.equals(queueManager);
    }

    @Override
    public void check(PortSettings settings, DestinationFacts known) {
        // IBM's consumer serves any queue that the port's own cannot
    }
}
