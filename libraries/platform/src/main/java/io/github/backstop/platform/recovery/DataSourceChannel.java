// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import java.util.Map;

/**
 * The MBean by which the adapter reaches the data sources of one jar after a failure. They live in another class
 * loader with their own copy of this interface, so only the JDK's types pass. An MXBean could not return an exception.
 * Each operation concerns only the calling thread, so a remote client can neither read nor change anything.
 */
public interface DataSourceChannel {
    /** Each loaded jar adds the keys {@code id} and {@code release}. */
    String NAME = "io.github.backstop.internal:type=DataSourceChannel";

    /**
     * Returns the latest exception for the name of each {@link DatabaseFault} that this thread has met since then.
     * A database on which the thread has afterwards started a branch is left out.
     */
    Map<String, Throwable> failuresSince(long nanoTime);

    /** Rolls back what this thread has left prepared, of a transaction that the server has rolled back. */
    void rollBackAbandoned(int formatId, byte[] globalTransactionId);

    /**
     * Returns whether a data source has taken over this thread's commit of that transaction. It then finishes the
     * commit, or reports that it cannot.
     */
    boolean hasTakenOverCommit(int formatId, byte[] globalTransactionId);
}
