// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.PutBacks.Debt;
import io.github.backstop.runtime.retry.PutBacks.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Makes a port's {@link PutBacks} on the queues of one consumer, by moving each message to the end of its own queue.
 *
 * <p>A session or another server can get a message first, until IBM's client moves it at BOTHRESH. It is then fetched
 * from the backout queue, but only with evidence that it went there: that queue may hold a copy of a message that has
 * been processed. Thread safe.
 */
public final class PutBackWorker implements AutoCloseable {

    /** A message can be in doubt, or in a slow delivery elsewhere, for minutes. */
    private static final long FORGET_AFTER_MILLIS = 600_000;
    private static final long FORGET_OTHERS_AFTER_MILLIS = 10_000;
    private static final long SHORTEST_WAIT_MILLIS = 1_000;
    private static final long LONGEST_WAIT_MILLIS = 30_000;
    /** How long a close waits for a message that is between two queues. A shutdown allows for that. */
    private static final long TRANSIT_MILLIS = 2_000;
    private static final long TRANSIT_LOOK_MILLIS = 100;

    /** The input queue and its backout queues, open for one round. */
    public interface Queues {

        /** Returns the backout count of the message on the input queue; empty if it cannot be seen there. */
        OptionalInt find(MessageKey message) throws Unreachable;

        /** Returns how often the backout queues hold the message; -1 if they cannot be read. */
        int copies(MessageKey message) throws Unreachable;

        /**
         * Returns why the input queue would refuse the put; empty if it would not. This is asked first, because a
         * move that is backed out raises the message's count.
         *
         * @param adds whether the message comes from another queue
         */
        String obstacle(boolean adds) throws Unreachable;

        /**
         * Moves the message that {@link #find} has just found to the end of the input queue.
         *
         * @param commits is asked while no session can get the message; with false, the move is backed out
         */
        Result putBack(MessageKey message, BooleanSupplier commits) throws Unreachable;

        /** Moves the message from a backout queue to the input queue. */
        Result fetchBack(MessageKey message) throws Unreachable;
    }

    /** Opens the {@link Queues} for a round. One round runs at a time. */
    public interface Connection {
        void use(Round round) throws Unreachable;

        /** Reports a refusal to the log. */
        void refused(MessageKey message, String why);

        /** Waits that long before the next round. Returns false if it cannot wait. */
        boolean pause(long millis);
    }

    /** The work on open queues. */
    public interface Round {
        void on(Queues queues) throws Unreachable;
    }

    /** The queues cannot be used at present. */
    public static final class Unreachable extends Exception {
        private static final long serialVersionUID = 1L;

        public Unreachable(String why, Throwable cause) {
            super(why, cause);
        }
    }

    /** @param refusal empty if the message was moved, or another consumer was faster */
    public record Result(boolean moved, String refusal) {
        public static final Result MOVED = new Result(true, "");
        public static final Result GONE = new Result(false, "");
    }

    private record Look(long serial, long dueMillis) { }

    private final PutBacks owed;
    private final Connection connection;
    /** For each worker, because a message that is missing on one queue manager of a group may be on another. */
    private final Map<MessageKey, Look> nextLooks = new ConcurrentHashMap<>();
    private final AtomicInteger running = new AtomicInteger();

    public PutBackWorker(PutBacks owed, Connection connection) {
        this.owed = owed;
        this.connection = connection;
        owed.workers.add(this);
    }

    boolean hasWork() {
        return running.get() == 0 && !due().isEmpty();
    }

    boolean isBusy() {
        return running.get() > 0 || owed.debts().stream().anyMatch(debt -> lookAt(debt).isEmpty());
    }

    private Optional<Look> lookAt(Debt debt) {
        return Optional.ofNullable(nextLooks.get(debt.message())).filter(look -> look.serial() == debt.serial());
    }

    private List<Debt> due() {
        long now = owed.millis.getAsLong();
        return owed.debts().stream().filter(debt -> lookAt(debt).filter(look -> look.dueMillis() > now).isEmpty())
                .toList();
    }

    /** Makes the put-backs that are new, and those that are due for another try. */
    public void runDue() {
        running.incrementAndGet();
        try {
            nextLooks.keySet().removeIf(message -> !owed.owes(message));
            if (!due().isEmpty()) {
                connection.use(queues -> {
                    for (Debt debt : due()) {
                        pay(queues, debt);
                    }
                });
            }
        } catch (Unreachable e) {
            due().forEach(debt -> notReached(debt, e));
        } finally {
            running.decrementAndGet();
            owed.workerRested();
        }
    }

    private void notReached(Debt debt, Unreachable failure) {
        if (debt.reason() != Reason.OUTAGE && lookAt(debt).isPresent()) {
            owed.settle(debt);
        } else {
            owed.update(debt.refused(failure.getMessage(), debt.seenMillis()));
            lookLater(debt);
        }
    }

    private void pay(Queues queues, Debt debt) throws Unreachable {
        // Count the copies first: if the message is then found on its input queue, it was not one of them.
        int copies = debt.copies() == PutBacks.UNKNOWN ? queues.copies(debt.message()) : debt.copies();
        OptionalInt count = queues.find(debt.message());
        if (count.isPresent() && count.getAsInt() == 0) {
            settle(debt); // done before, here or on another server
        } else if (count.isPresent() && isOvertaken(debt)) {
            owed.settle(debt);
        } else if (count.isPresent()) {
            move(queues, debt.withCopies(copies), false);
        } else if (debt.reason() != Reason.GIVES_WAY) {
            lookOnBackoutQueue(queues, debt);
        } else {
            missed(copies == 0 ? debt.withCopies(0) : debt);
        }
    }

    private void lookOnBackoutQueue(Queues queues, Debt debt) throws Unreachable {
        int copies = queues.copies(debt.message());
        if (debt.copies() == PutBacks.UNKNOWN ? debt.atThreshold() && copies > 0 : copies > debt.copies()) {
            move(queues, debt, true);
        } else {
            missed(copies == 0 ? debt.withCopies(0) : debt);
        }
    }

    private void move(Queues queues, Debt debt, boolean fetches) throws Unreachable {
        String obstacle = queues.obstacle(fetches);
        Result result = new Result(false, obstacle);
        // Settled before the commit, because the message may fail again at once.
        if (obstacle.isEmpty() && settle(debt)) {
            try {
                result = fetches ? queues.fetchBack(debt.message())
                        : queues.putBack(debt.message(), () -> confirm(debt));
            } finally {
                if (!result.moved()) {
                    owed.restore(debt);
                }
            }
        }
        if (!result.refusal().isEmpty() && debt.refusal().isEmpty()) {
            connection.refused(debt.message(), result.refusal());
        }
        if (!result.refusal().isEmpty() && debt.reason() != Reason.OUTAGE) {
            owed.settle(debt);
        } else if (!result.moved()) {
            Debt seen = debt.refused(result.refusal(), owed.millis.getAsLong());
            owed.update(seen);
            lookLater(seen);
        }
    }

    /** A session may have got the message and failed since {@link #settle}. A fresh count would look like a resend. */
    private boolean confirm(Debt debt) {
        if (isOvertaken(debt)) {
            return false;
        }
        owed.states.putBack(debt.message());
        return true;
    }

    /** The message was to give way before its last delivery, and a session has made that delivery first. */
    private boolean isOvertaken(Debt debt) {
        return debt.reason() == Reason.GIVES_WAY && !debt.atThreshold() && owed.states.hadLastDelivery(debt.message());
    }

    private boolean settle(Debt debt) {
        boolean current = owed.settle(debt);
        if (current) {
            owed.states.putBack(debt.message());
        }
        return current;
    }

    private void missed(Debt debt) {
        if (owed.millis.getAsLong() - debt.seenMillis()
                >= (debt.reason() == Reason.OUTAGE ? FORGET_AFTER_MILLIS : FORGET_OTHERS_AFTER_MILLIS)) {
            owed.settle(debt);
        } else {
            owed.update(debt.refused("", debt.seenMillis()));
            lookLater(debt);
        }
    }

    /** The longer a message has not been seen, the less often it is looked for. */
    private void lookLater(Debt debt) {
        long now = owed.millis.getAsLong();
        nextLooks.put(debt.message(), new Look(debt.serial(),
                now + Math.min(LONGEST_WAIT_MILLIS, Math.max(SHORTEST_WAIT_MILLIS, now - debt.seenMillis()))));
    }

    /**
     * Tries each pending put-back once more, now that this consumer's sessions can no longer take the messages. It
     * waits briefly for a message that another server is moving, because pending put-backs are lost with the JVM.
     */
    @Override
    public void close() {
        running.incrementAndGet();
        try {
            do {
                nextLooks.clear();
                runDue();
            } while (owed.debts().stream().anyMatch(this::isInTransit) && connection.pause(TRANSIT_LOOK_MILLIS));
        } finally {
            owed.workers.remove(this);
            owed.workerRested();
        }
    }

    private boolean isInTransit(Debt debt) {
        return debt.atThreshold() && debt.refusal().isEmpty()
                && owed.millis.getAsLong() - debt.seenMillis() < TRANSIT_MILLIS;
    }
}
