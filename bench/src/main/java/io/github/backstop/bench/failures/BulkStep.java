// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

/** What a {@link BulkProbe} can do with a number of messages. */
enum BulkStep {
    LIST, SEARCH, EXPORT, IMPORT, MOVE, DELETE, UNDO, PURGE, REDRIVE, RESEND, RESEND_TO_RUNNING_PORT,
    /** The export of the dlq command, which has no index and no audit. */
    DLQ_EXPORT,
    /** Starts the port, and lets it consume what is on its queue. */
    CONSUME,
    /** As dmpmqmsg moves: a get, a put, and a commit for every 200. */
    PLAIN_MOVE,
    PLAIN_BROWSE,
    /** Starts a move, or resumes the one whose console was killed, and does not wait for it. */
    GO_ON,
    /** Waits for that move, and checks that it accounts for every message. */
    AWAIT,
    /** Answers with the largest live heap during an export and a move, in MB. */
    HEAP,
    /** The same for a redrive, a delete by the queue's name, its undo, and the purge of another such delete. */
    HEAP_OF_LISTS
}
