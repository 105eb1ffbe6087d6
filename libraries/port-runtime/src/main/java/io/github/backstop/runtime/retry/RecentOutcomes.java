// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.port.verdict.PoisonPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The failures since the last success, which are the evidence for or against an outage. Not thread safe. */
public final class RecentOutcomes {

    private final MessageStates states;
    /** The failures that no later successful delivery has followed yet. */
    private final Map<MessageKey, Suspect> open = new LinkedHashMap<>();
    /**
     * The messages that suggest an outage, each with the time of its first failure since the last success. A message
     * is left out if it has failed in the same way before, while others succeeded.
     */
    private final Map<MessageKey, Instant> unexplained = new LinkedHashMap<>();
    /** Those of them that nobody had tried before. */
    private final Set<MessageKey> fresh = new HashSet<>();
    private Run run = Run.NONE;
    private long lastSuccess;
    private int moved;
    private boolean overruled;
    private MessageKey lastFailed; // null after a success
    private boolean severalFailed;

    /**
     * A trial has found a good message behind {@code length} others. Their failures do not suggest an outage if they
     * have the {@code cause} of the proven poison, or any cause that is not a known outage.
     */
    private record Run(int length, String cause) {
        static final Run NONE = new Run(0, "");
    }

    public RecentOutcomes(MessageStates states) {
        this.states = states;
    }

    /** Whether the port is working through messages that may all be poison, and none has succeeded yet. */
    public boolean isInRun() {
        return run.length() > 0;
    }

    /**
     * Records a failure, and returns what the others say about it.
     *
     * @param previous the {@link Suspect#serial} of the message's previous failure, if that is known
     */
    public Evidence failed(Suspect suspect, OptionalLong previous, boolean paused, boolean othersRunning) {
        severalFailed |= lastFailed != null && !lastFailed.equals(suspect.message());
        lastFailed = suspect.message();
        boolean failsAlone = failsAlone(suspect);
        if (!overruled) {
            open.remove(suspect.message());
            open.put(suspect.message(), suspect);
            if (!failsAlone) {
                unexplained.putIfAbsent(suspect.message(), suspect.at());
            }
            if (previous.isEmpty() && suspect.providerCount() <= 1) {
                fresh.add(suspect.message());
            }
            if (open.size() > MessageStates.MAX_MESSAGES) {
                drop(open.keySet().iterator().next());
            }
        }
        Instant since = unexplained.isEmpty() ? suspect.at() : unexplained.values().iterator().next();
        return new Evidence(paused, overruled, failsAlone, lastSuccess > previous.orElse(Long.MAX_VALUE),
                !suspect.known() || suspect.cause().equals(run.cause()) ? run.length() : 0, unexplained.size(),
                fresh.size(), Duration.between(since, suspect.at()), moved, othersRunning);
    }

    private boolean failsAlone(Suspect suspect) {
        return suspect.cause().equals(states.of(suspect.message()).failsAlone());
    }

    /** @param serial of the delivery that succeeded */
    public void succeeded(long serial) {
        run = Run.NONE;
        overruled = false;
        moved = 0;
        lastFailed = null;
        severalFailed = false;
        lastSuccess = Math.max(lastSuccess, serial);
        if (unexplained.size() >= PoisonPolicy.SEVERAL) { // their clocks have stood still until now
            unexplained.keySet().forEach(message -> states.leaveUncounted(message.id(), Long.MAX_VALUE));
        }
        if (!open.isEmpty()) {
            unexplained.clear();
            fresh.clear();
            for (Suspect suspect : List.copyOf(open.values())) {
                // A delivery that began earlier may have done its work before an outage.
                if (serial > suspect.serial()) {
                    states.update(suspect.message(), count -> count.failingAlone(suspect.cause()));
                    open.remove(suspect.message());
                }
            }
        }
    }

    /** A message is moved, as it has exceeded {@code retryFor} or has a broken body. */
    public void overdue() {
        moved++;
    }

    /** The message has been processed after all. */
    public void drop(MessageKey message) {
        open.remove(message);
        unexplained.remove(message);
        fresh.remove(message);
    }

    /**
     * An outage begins. Returns the failures that belong to it, and clears all. A failure that was blamed on its
     * message belongs to the outage only if it is of the same kind as the last failure.
     *
     * @param aloneSince a message that has failed while others succeeded is included only if it failed after this
     */
    public List<Suspect> excuse(Suspect last, Instant aloneSince) {
        List<Suspect> excused = open.values().stream().filter(suspect -> failsAlone(suspect)
                ? suspect.cause().equals(last.cause()) && suspect.at().isAfter(aloneSince)
                : suspect.hint() != Blame.MESSAGE || last.hint() == Blame.MESSAGE).toList();
        clear();
        return excused;
    }

    /** Discards the failures so far as evidence. */
    public void clear() {
        open.clear();
        unexplained.clear();
        fresh.clear();
        run = Run.NONE;
    }

    /**
     * A trial has shown that the environment works, and that a message fails all the same.
     *
     * @param excused the failures of that pause
     * @param ahead   messages that lay ahead of one that succeeded, and may all be poison
     */
    public void proved(Suspect poison, Collection<Suspect> excused, int ahead) {
        run = new Run(ahead, poison.cause());
        Stream.concat(Stream.of(poison), excused.stream()).filter(suspect -> suspect.cause().equals(poison.cause()))
                .forEach(suspect -> states.update(suspect.message(), count -> count.failingAlone(poison.cause())));
    }

    /** An operator says that this is no outage. That holds until a message succeeds. */
    public void overrule() {
        clear();
        overruled = true;
    }

    /** Returns whether different messages have failed since the last success, even if some were moved since. */
    public boolean haveSeveralFailed() {
        return severalFailed;
    }

    public boolean isOverruled() {
        return overruled;
    }
}
