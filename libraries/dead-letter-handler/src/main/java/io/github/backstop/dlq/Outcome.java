// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.connector.move.MoveResult;

/**
 * What has come of an action on one message.
 *
 * @param reason MQRC_* of {@link Kind#REFUSED}; 0 where the message itself does not say where to
 * @param where  it went, or should have gone
 */
public record Outcome(Kind kind, int reason, String where) {

    /** How it ended. */
    public enum Kind {
        /** The message has left the queue, in one unit of work. */
        DONE,
        /** Somebody else has got it in the meantime. */
        GONE,
        /** It is where it was. */
        REFUSED
    }

    static Outcome of(MoveResult result, String where) {
        return result instanceof MoveResult.Refused refused ? refused(refused.reason(), where)
                : new Outcome(result instanceof MoveResult.Moved ? Kind.DONE : Kind.GONE, 0, where);
    }

    static Outcome refused(int reason, String where) {
        return new Outcome(Kind.REFUSED, reason, where);
    }
}
