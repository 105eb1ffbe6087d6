// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The failures since the last success, which are the evidence for or against an outage. Not thread safe. */
public final class RecentOutcomes {
    /** Low enough that an outage costs few calls, and high enough that poison rarely looks like one. */
    private static final int MAX_SUSPECTS = 5;

    private final FailureCounts counts;
    /** Failed, and no delivery that began later has succeeded. */
    private final Map<MessageKey, Suspect> open = new LinkedHashMap<>();
    /** Those of them that have not failed alone before, since any success. */
    private final Set<MessageKey> unexplained = new HashSet<>();
    /** Those of them that the port blamed. They are good after all if an outage is found right afterwards. */
    private final Set<MessageKey> blamed = new HashSet<>();
    /** Of the message that a trial last proved to be poison. */
    private String provenCause;
    /** How many more may fail, like it or for an unknown cause, before one succeeds. */
    private int run;
    private boolean overruled;

    public RecentOutcomes(FailureCounts counts) {
        this.counts = counts;
    }

    /** Whether the port is working through messages that may all be poison, and none has succeeded yet. */
    public boolean isInRun() {
        return run > 0;
    }

    public Evidence about(Suspect failed, boolean paused, boolean othersRunning) {
        boolean tolerated = run > 0 && (!failed.known() || failed.cause().equals(provenCause));
        boolean failsAlone = overruled || failed.cause().equals(counts.of(failed.message()).failsAlone());
        return new Evidence(paused, failsAlone, tolerated,
                unexplained.size() + (unexplained.contains(failed.message()) ? 0 : 1),
                MAX_SUSPECTS + (tolerated ? run : 0), othersRunning);
    }

    public void failed(Suspect suspect, Blame blame) {
        if (overruled) {
            return;
        }
        open.remove(suspect.message());
        open.put(suspect.message(), suspect);
        (blame == Blame.MESSAGE ? blamed : unexplained).add(suspect.message());
        if (open.size() > FailureCounts.MAX_MESSAGES) {
            drop(open.keySet().iterator().next());
        }
    }

    /** @param startNanos when the delivery that succeeded reached its bean */
    public void succeeded(long startNanos) {
        run = 0;
        overruled = false;
        if (!open.isEmpty()) {
            unexplained.clear();
            for (Suspect suspect : List.copyOf(open.values())) {
                // A delivery that began earlier may have done its work before an outage.
                if (startNanos - suspect.nanos() >= 0) {
                    counts.update(suspect.message(), count -> count.failingAlone(suspect.cause()));
                    drop(suspect.message());
                }
            }
        }
    }

    /** The message has been processed after all. */
    public void drop(MessageKey message) {
        open.remove(message);
        unexplained.remove(message);
        blamed.remove(message);
    }

    /**
     * An outage begins. Returns the failures that belong to it, and forgets all.
     *
     * @param blamedSince messages that failed alone belong to it only if they failed like the last one, and after this
     */
    public List<Suspect> excuse(Suspect last, Instant blamedSince) {
        List<Suspect> excused = open.values().stream().filter(suspect -> !blamed.contains(suspect.message())
                || (suspect.cause().equals(last.cause()) && suspect.at().isAfter(blamedSince))).toList();
        open.clear();
        unexplained.clear();
        blamed.clear();
        run = 0;
        return excused;
    }

    /**
     * A trial has shown that the environment works, and that a message fails all the same.
     *
     * @param excused the failures of that pause
     * @param ahead   messages that lay ahead of one that succeeded, and may all be poison
     */
    public void proved(Suspect poison, Collection<Suspect> excused, int ahead) {
        provenCause = poison.cause();
        run = ahead;
        Stream.concat(Stream.of(poison), excused.stream()).filter(suspect -> suspect.cause().equals(provenCause))
                .forEach(suspect -> counts.update(suspect.message(), count -> count.failingAlone(provenCause)));
    }

    /** An operator says that this is no outage. That holds until a message succeeds. */
    public void overrule() {
        overruled = true;
    }
}
