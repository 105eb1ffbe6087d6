// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.queues.MessageContent;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/** Reads messages from their queues, where they stay. Only operators get bodies. Thread safe. */
public interface MessageContents {
    int MAX_BODY_BYTES = 4 * 1024 * 1024;

    /**
     * Returns a failed message with its headers.
     *
     * @param id        a {@link FailedMessage#id()}, or a JMSMessageID that only one failed message has
     * @param bodyBytes how much of the body to read; viewers get none
     */
    MessageDetail read(String id, int bodyBytes, Requester requester);

    /** Returns a failed message with its body unmasked, for editing. */
    MessageDetail readOriginal(String id, Requester requester);

    /** Streams the whole body. A refusal comes before the first byte. */
    void download(String id, OutputStream out, Requester requester) throws IOException;

    /** Returns the original that an edit's job keeps on the trash queue, with its whole body. */
    MessageContent readKept(String jobId, Requester requester) throws IOException;

    /** Returns a message on a trash queue, as {@link #read} does a failed one. */
    DeletedMessage readDeleted(String id, int bodyBytes, Requester requester);

    /** Returns it with its whole body, unmasked. */
    MessageContent downloadDeleted(String id, Requester requester) throws IOException;

    /** Streams a message file in the format {@code backstop} or {@code dmpmqmsg}, and returns the message count. */
    int export(Selection selection, String format, OutputStream out, Requester requester) throws IOException;

    /** Does the same for any queue. */
    int exportQueue(QueueRange range, String format, OutputStream out, Requester requester) throws IOException;

    /** Passes messages of any queue to {@code each}, one at a time, and returns their count. For operators. */
    int browseQueue(QueueRange range, int bodyBytes, Consumer<MessageContent> each, Requester requester);
}
