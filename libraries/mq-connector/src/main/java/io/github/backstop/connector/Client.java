// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

/** One of the two APIs of IBM's client, with its kind of connection and of exception. */
interface Client<C, E extends Exception> {
    /**
     * A connection and where it led.
     *
     * @param queueManagerId the QMID, or empty if it was not asked for
     * @param queueManager   the queue manager's own name, or empty likewise
     */
    record Reached<C>(C connection, String queueManagerId, String queueManager) { }

    Credentials credentials();

    Reached<C> open(Route route) throws E;

    /** Closes a connection that nobody has used, and ignores a failure. */
    void discard(C connection);

    E wrap(ConnectFailure failure);

    Class<E> exceptionType();
}
