// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the probes of one watch keep from poll to poll. Each poll has it as an answer. Only that poll uses it. */
public final class ProbeNotes {

    /**
     * What a browse found at the front of a queue.
     *
     * @param first        the put time of the first message
     * @param browsedDepth the queue's depth when the messages behind the first were read
     */
    public record Head(Instant first, Instant oldest, int browsedDepth, Instant browsedAt,
            Optional<Instant> firstExpiry) { }

    private final Map<String, Head> heads = new HashMap<>();
    private int calls;

    /** Counts round trips to the provider. */
    public void spent(int roundTrips) {
        calls += roundTrips;
    }

    /** Returns the round trips since the last call of this method. */
    public int takeSpent() {
        int spent = calls;
        calls = 0;
        return spent;
    }

    public Optional<Head> head(String queue) {
        return Optional.ofNullable(heads.get(queue));
    }

    /** @param head empty for an empty queue */
    public void noteHead(String queue, Optional<Head> head) {
        heads.compute(queue, (same, before) -> head.orElse(null));
    }
}
