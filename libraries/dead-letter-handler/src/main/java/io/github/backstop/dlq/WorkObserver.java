// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

/** Follows a {@link QueueWork}. */
@FunctionalInterface
public interface WorkObserver {
    /** Gets a line for each deleted message. */
    void log(String line);

    /** Gets the id of each message that is done. */
    default void handled(String messageId) {
    }

    default void departed(Departure departure) {
    }

    /** Ends a move or a delete after the current unit of work. */
    default boolean isCancelled() {
        return false;
    }
}
