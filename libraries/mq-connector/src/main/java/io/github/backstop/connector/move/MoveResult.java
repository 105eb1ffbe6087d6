// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

/** The outcome of one move. */
public sealed interface MoveResult {
    /** Committed: the message has left its queue. */
    record Moved() implements MoveResult { }

    /** Another consumer has the message, or it has expired. */
    record Gone() implements MoveResult { }

    /** The message is where it was, for the given reason code. */
    record Refused(int reason) implements MoveResult { }
}
