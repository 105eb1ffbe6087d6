// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import java.util.List;

/**
 * Takes the place of a paused port's consumer for one attempt. It fetches just the messages that the {@link Trial} asks
 * for, one at a time, so the cost of an attempt depends neither on the usual consumer nor on the depth of the queue.
 */
record TrialConsumer(ConsumerType usual) implements ConsumerType {
    @Override
    public String name() {
        return usual.name();
    }

    @Override
    public boolean keepsUnmovableMessages() {
        return usual.keepsUnmovableMessages();
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) {
        return loop.activation.beginTrial().<Finder>map(trial -> new TrialFinder(loop, trial)).stream().toList();
    }
}
