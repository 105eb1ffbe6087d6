// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.AmbiguousMessageException;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import io.github.backstop.dlq.file.MessageFileFormat;
import io.github.backstop.dlq.file.MessageFileReader;
import io.github.backstop.formats.text.TextFileException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What operators do with messages of a backout or dead-letter queue: each message in a unit of work of its own. Not
 * thread safe.
 */
final class QueueTools {
    private static final int SET = CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;

    /** A message that was not taken where it should go; those before it are done. */
    static final class RefusedException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        RefusedException(String what) {
            super(what);
        }
    }

    private interface Work {
        void on(Letter letter) throws MQException;
    }

    private final MQQueueManager manager;
    private final String queue;
    private final Optional<MessageName> messageId;
    private final int most;
    private final Consumer<String> handled;

    /**
     * @param messageId of the only one; empty: all
     * @param most      at most so many
     * @param handled   gets the id of each message that is done
     */
    QueueTools(MQQueueManager manager, String queue, Optional<MessageName> messageId, int most,
               Consumer<String> handled) {
        this.handled = handled;
        this.manager = manager;
        this.queue = queue;
        this.messageId = messageId;
        this.most = most;
    }

    /** @param body bytes of each body that are shown */
    int browse(int body, Consumer<String> out) throws MQException {
        return each(DeadLetterQueue.HEAD + 65_536 + body, letter -> {
            out.accept("message " + letter.messageId());
            MessageDump.of(letter, body).forEach(out);
        });
    }

    int export(MessageFileFormat format, Consumer<String> out) throws MQException {
        return each(QueueCursor.WHOLE, letter -> format.write(letter.descriptor(), letter.data(), out));
    }

    /** With all of its context: needs the authority to set it. */
    int copy(String target) throws MQException {
        MQQueue to = manager.accessQueue(target, SET);
        try {
            return each(QueueCursor.WHOLE, letter -> put(to, MessageCopies.withContext(letter.descriptor()),
                    letter.messageId()));
        } finally {
            to.close();
        }
    }

    private static void put(MQQueue to, MQMessage message, String id) throws MQException {
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_SET_ALL_CONTEXT | CMQC.MQPMO_FAIL_IF_QUIESCING
                | CMQC.MQPMO_SYNC_RESPONSE; // with DEFPRESP(ASYNC) a refusal would go unnoticed
        try {
            to.put(message, options);
        } catch (MQException e) {
            if (e.getCompCode() != CMQC.MQCC_WARNING) {
                throw new RefusedException("message " + id + ": " + Reasons.describe(e.getReason()));
            }
        }
    }

    int move(String target, Predicate<String> allowed) throws MQException {
        return take(letters -> letters.moveTo(Target.local(target), true), allowed, moved -> { });
    }

    int delete(Predicate<String> allowed, Consumer<Letter> deleted) throws MQException {
        return take(DeadLetterQueue::delete, allowed, deleted);
    }

    /** All messages of a file; one that is refused ends it. */
    int read(MessageFileReader in) throws MQException, IOException {
        MQQueue to = manager.accessQueue(queue, SET);
        int count = 0;
        try {
            Optional<MQMessage> next = in.next();
            while (next.isPresent() && count < most) {
                put(to, next.get(), "number " + (count + 1) + " of the file");
                handled.accept(MessageName.of(next.get().messageId, "").messageId());
                count++;
                next = count < most ? in.next() : Optional.empty();
            }
            return count;
        } catch (TextFileException e) {
            throw new IllegalArgumentException(e.getMessage() + "; " + count + " messages before it were imported");
        } finally {
            to.close();
        }
    }

    private int each(int bytes, Work work) throws MQException {
        try (DeadLetterQueue letters = DeadLetterQueue.browse(manager, queue)) {
            int there = letters.depth();
            int count = 0;
            while (count < Math.min(there, most)) {
                Optional<Letter> next = next(letters, bytes);
                if (next.isEmpty()) {
                    break;
                }
                work.on(next.get());
                handled.accept(next.get().messageId());
                count++;
                if (messageId.isPresent()) {
                    break;
                }
            }
            return count;
        }
    }

    private interface Taking {
        Outcome of(DeadLetterQueue letters) throws MQException;
    }

    private int take(Taking taking, Predicate<String> allowed, Consumer<Letter> taken) throws MQException {
        try (DeadLetterQueue letters = DeadLetterQueue.open(manager, queue, DeadLetterQueue.SHARED)) {
            int there = letters.depth();
            int count = 0;
            for (int seen = 0; seen < there && count < most; seen++) {
                Optional<Letter> next = next(letters, DeadLetterQueue.HEAD);
                if (next.isEmpty()) {
                    break;
                } else if (!allowed.test(next.get().messageId())) {
                    continue;
                }
                Outcome outcome = taking.of(letters);
                if (outcome.kind() == Outcome.Kind.REFUSED) {
                    throw new RefusedException("message " + next.get().messageId() + ": " + outcome.where() + ": "
                            + Reasons.describe(outcome.reason()) + "; " + count + " before it are done");
                }
                if (outcome.kind() == Outcome.Kind.DONE) {
                    taken.accept(next.get());
                    handled.accept(next.get().messageId());
                    count++;
                }
                if (messageId.isPresent()) {
                    break;
                }
            }
            return count;
        }
    }

    private Optional<Letter> next(DeadLetterQueue letters, int length) throws MQException {
        try {
            return letters.find(messageId, length, letter -> true);
        } catch (AmbiguousMessageException e) {
            throw new RefusedException(e.getMessage());
        }
    }
}
