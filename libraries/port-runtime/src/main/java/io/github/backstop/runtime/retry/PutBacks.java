// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The pending put-backs, each of which is a {@link Debt}. It stays until a {@link PutBackWorker} has made the put-back,
 * the message has been processed, or nobody has seen the message for ten minutes. Thread safe.
 */
public final class PutBacks {

    static final int UNKNOWN = -1;

    /** Why a message is to get a fresh backout count. */
    public enum Reason {
        /** Other messages are to be tried first. A refused put-back is not repeated. */
        GIVES_WAY,
        /** Its failures do not count, or not yet. The put-back is repeated until it succeeds. */
        OUTAGE,
        /** A shutdown took it to the threshold. It is not repeated, as the port's user may lack the authority. */
        SHUTDOWN
    }

    /**
     * @param serial      distinguishes it from an earlier or later put-back of the same message
     * @param atThreshold whether the port saw the message reach the threshold, after which no bean can get it
     * @param copies      how many identical messages the backout queue already held; or {@link #UNKNOWN}
     * @param refusal     why the put-back was refused; empty if it was not
     * @param seenMillis  when the message was last seen
     */
    record Debt(long serial, MessageKey message, Reason reason, boolean atThreshold, int copies, String refusal,
            long seenMillis) {

        Debt withCopies(int known) {
            return new Debt(serial, message, reason, atThreshold, known, refusal, seenMillis);
        }

        Debt refused(String why, long seen) {
            return new Debt(serial, message, reason, atThreshold, copies, why, seen);
        }
    }

    final MessageStates states;
    final LongSupplier millis;
    final List<PutBackWorker> workers = new CopyOnWriteArrayList<>();
    private final Runnable owed;
    // guarded by this
    private final Map<MessageKey, Debt> debts = new LinkedHashMap<>();
    private long serial;

    /** @param owed runs for each new put-back, outside this object's lock */
    PutBacks(MessageStates states, LongSupplier millis, Runnable owed) {
        this.states = states;
        this.millis = millis;
        this.owed = owed;
    }

    public void owe(MessageKey message, Reason reason, boolean atThreshold) {
        synchronized (this) {
            Debt before = debts.get(message);
            debts.put(message, new Debt(++serial, message, reason, atThreshold,
                    before == null ? UNKNOWN : before.copies(), before == null ? "" : before.refusal(),
                    millis.getAsLong()));
        }
        owed.run();
    }

    public synchronized boolean owes(MessageKey message) {
        return debts.containsKey(message);
    }

    public synchronized boolean isEmpty() {
        return debts.isEmpty();
    }

    public synchronized void cancel(MessageKey message) {
        debts.remove(message);
    }

    synchronized List<Debt> debts() {
        return List.copyOf(debts.values());
    }

    /** Returns false if the debt has been cancelled, or a later failure has replaced it. */
    synchronized boolean settle(Debt debt) {
        return isCurrent(debt) && debts.remove(debt.message()) != null;
    }

    synchronized void update(Debt debt) {
        if (isCurrent(debt)) {
            debts.put(debt.message(), debt);
        }
    }

    /** Undoes {@link #settle}, unless the message has a later debt by now. */
    void restore(Debt debt) {
        synchronized (this) {
            debts.putIfAbsent(debt.message(), debt);
        }
        owed.run();
    }

    private boolean isCurrent(Debt debt) {
        Debt current = debts.get(debt.message());
        return current != null && current.serial() == debt.serial();
    }

    /** Describes the put-backs that were refused; empty if there are none. */
    public synchronized String problem() {
        List<String> refusals = debts.values().stream().map(Debt::refusal).filter(why -> !why.isEmpty()).toList();
        return refusals.isEmpty() ? "" : refusals.size() + (refusals.size() == 1 ? " message" : " messages")
                + " cannot be put back with a fresh backout count: " + refusals.get(0);
    }

    /** Returns the work that open consumers have to do now. Each piece may wait for the network. */
    public List<Runnable> work() {
        return workers.stream().filter(PutBackWorker::hasWork).<Runnable>map(worker -> worker::runDue).toList();
    }

    synchronized void workerRested() {
        notifyAll();
    }

    /** Waits until each debt has been looked at and no put-back is under way, or for that long. */
    public synchronized void awaitWorkers(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            while (workers.stream().anyMatch(PutBackWorker::isBusy) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
