// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

/** What became of a message that a port wanted to move. */
public enum MoveOutcome {
    /** It has left its queue. */
    MOVED,
    /** It is gone, or another session has it. */
    NOT_THERE,
    /** It has not failed often enough, and will be delivered again. */
    NOT_DUE,
    /** No queue accepts it. The port has been told to stop. */
    KEPT,
    /** The move failed. The port has been told to stop or to reconnect. */
    FAILED
}
