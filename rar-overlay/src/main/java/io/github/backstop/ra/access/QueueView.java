// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.OperatorQueue;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.port.message.MessageContent;
import io.github.backstop.port.message.QueuedMessage;
import io.github.backstop.ra.requeue.PoisonedMessage;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.requeue.SourceQueue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One queue as an operator sees it: those of its messages that concern the port. Not thread safe.
 *
 * @param concerns which messages; it is asked with their first {@value OperatorQueue#HEAD} bytes
 */
record QueueView(MQQueueManager manager, String queue, Predicate<PoisonedMessage> concerns) {
    static QueueView of(MQQueueManager manager, String queue) {
        return new QueueView(manager, queue, message -> true);
    }

    /** Of a queue that many use, those that the port's queues should have taken. */
    static QueueView ofDeadLetters(MQQueueManager manager, String queue, SourceQueue source, String backout)
            throws MQException {
        String base = source.topic().isEmpty() ? QueueInquiry.baseName(manager, source.name()) : source.name();
        List<String> own = List.of(source.name(), base, backout);
        List<String> here = List.of("", QueueInquiry.queueManagerName(manager));
        return new QueueView(manager, queue, message -> MessageCopies.deadLetterHeader(message.descriptor(),
                message.data()).filter(header -> !header.destinationQueue().isBlank()
                        && own.contains(header.destinationQueue().strip())
                        // a client writes the name that it was configured with, which may be a CCDT's *GROUP
                        && (here.contains(header.destinationQueueManager().strip())
                                || header.destinationQueueManager().strip().equals(source.queueManager())))
                .isPresent());
    }

    /** @param origin says where a message came from */
    List<QueuedMessage> browse(int most, Function<PoisonedMessage, String> origin) throws MQException {
        return OperatorQueue.list(manager, queue, this::shows, most).stream().map(listed -> {
            MessageFacts facts = MessageFacts.of(listed.message());
            return facts.summary(listed.id(), origin.apply(facts.message()));
        }).toList();
    }

    Optional<MessageContent> read(MessageName name, int longestBody) throws MQException {
        try (OperatorQueue open = new OperatorQueue(manager, queue, QueueCursor.BROWSE)) {
            return find(open, name, longestBody)
                    .map(seen -> MessageFacts.of(seen).content(name.toString(), longestBody));
        }
    }

    /** Leaves the cursor on the message; empty if it is not there, or somebody works on it. */
    Optional<MQMessage> find(OperatorQueue open, MessageName name, int longestBody) throws MQException {
        return open.find(name, OperatorQueue.MOST_HEADERS + longestBody, this::shows);
    }

    private boolean shows(MQMessage message) {
        return concerns.test(PoisonedMessage.of(message));
    }
}
