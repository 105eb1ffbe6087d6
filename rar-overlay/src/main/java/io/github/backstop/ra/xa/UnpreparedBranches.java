// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Says when to stop trying to roll back a branch that was never prepared. Such a branch does not survive its queue
 * manager, so one that is gone for good must not leave a pending branch behind for ever. Thread safe.
 */
final class UnpreparedBranches {
    private static final Duration LONGEST = Duration.ofDays(1);

    private record Place(String address, String queueManager) { }

    private record Visit(String qmid, Instant time) { }

    private final Map<Place, Visit> lastVisits = new ConcurrentHashMap<>();

    void reached(String address, String qmid) {
        lastVisits.put(new Place(address, Routes.nameIn(qmid)), new Visit(qmid, Instant.now()));
    }

    /** For a decision whose queue manager could not be reached just now. Empty if it is to be tried again. */
    Optional<String> reasonToGiveUp(Decision decision) {
        if (decision.prepared()) {
            return Optional.empty();
        }
        Visit last = lastVisits.get(new Place(decision.address(), Routes.nameIn(decision.qmid())));
        if (last != null && !last.qmid().equals(decision.qmid()) && last.time().isAfter(decision.since())) {
            return Optional.of("the queue manager at " + decision.address() + " has been created again");
        }
        return Instant.now().isAfter(decision.since().plus(LONGEST))
                ? Optional.of(decision.address() + " has not been reachable for a day") : Optional.empty();
    }
}
