// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;

/**
 * What a {@link MessageChooser} needs of its consumer: a queue with IBM MQ's browse marks. A shared mark hides a
 * message from all servers' browsers until MARKINT has passed. A private mark hides it from this browser alone, and
 * does not expire. A get ends both, so a message is found again after a rollback.
 *
 * @param <M> a browsed message; two are equal if they are the same message with the same backout count
 * @param <E> what the provider throws
 */
public interface MarkedQueue<M, E extends Exception> {

    /** The result of a move or a put-back. */
    enum Removal {
        /** The message is treated like any other. */
        NOT_DUE,
        DONE,
        /** The message stays, and must not be delivered. */
        REFUSED,
        /** Only a get shows whether the message matches the selector, so a session must get it at once. */
        NEEDS_SESSION
    }

    RedeliveryTimes.Found describe(M message);

    MessageKey key(M message);

    /** Gives the first unmarked message a shared mark and returns it. It may return null before the wait is over. */
    M markNext(Duration wait) throws E;

    /** Returns whether {@link #markNext} has returned null because there is no such message. */
    boolean isAtEnd();

    void markPrivately(M message) throws E;

    /** Ends the message's private mark. Returns it as it is now, or null if it has gone or is being delivered. */
    M findAgain(M message) throws E;

    /** Returns the first message with that id, marked or not, or null. */
    M find(String id) throws E;

    /** Moves the message to the backout queue if it must not be delivered again. */
    Removal moveIfDue(M message) throws E;

    Removal putBack(M message) throws E;

    /** Returns how many of this consumer's deliveries have been rolled back. */
    long backouts();

    /** Returns whether a session can receive the first new message without a mark. */
    boolean receivesDirectly();

    /** Returns whether they should do so now: many new messages wait, and no backed-out one was found lately. */
    boolean hasBacklog();
}
