// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.AmbiguousMessageException;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import io.github.backstop.dlq.file.MessageFileFormat;
import io.github.backstop.dlq.file.MessageFileReader;
import io.github.backstop.formats.text.TextFileException;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What operators do with messages of a backout or dead-letter queue. Not thread safe. */
final class QueueTools {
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
    private final WorkObserver observer;

    /**
     * @param messageId of the only one; empty: all
     * @param most      at most so many
     */
    QueueTools(MQQueueManager manager, String queue, Optional<MessageName> messageId, int most,
               WorkObserver observer) {
        this.observer = observer;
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
            observer.handled(letter.messageId());
        });
    }

    int export(MessageFileFormat format, Consumer<String> out) throws MQException {
        return each(QueueCursor.WHOLE, letter -> {
            format.write(letter.descriptor(), letter.data(), out);
            observer.handled(letter.messageId());
        });
    }

    /** With all of its context: needs the authority to set it. */
    int copy(String target) throws MQException {
        try (BatchedPuts to = new BatchedPuts(manager, target, observer::handled)) {
            each(QueueCursor.WHOLE, letter -> to.add(MessageCopies.withContext(letter.descriptor()),
                    letter.messageId()));
            return to.flush();
        }
    }

    int move(String target, boolean batches) throws MQException {
        String text = "moved from " + queue + " to " + target;
        return take(Optional.of(Target.local(target)), batches,
                (letter, began) -> observer.departed(Departure.of(letter, began, text, target)));
    }

    int delete(boolean batches) throws MQException {
        String text = "deleted permanently from " + queue;
        return take(Optional.empty(), batches, (letter, began) -> {
            observer.log(HandlerMessage.DELETED.line(queue, letter.messageId()));
            observer.departed(Departure.of(letter, began, text, ""));
        });
    }

    /** All messages of a file; one that is refused ends it. */
    int read(MessageFileReader in) throws MQException, IOException {
        try (BatchedPuts to = new BatchedPuts(manager, queue, observer::handled)) {
            try {
                for (int count = 0; count < most; count++) {
                    Optional<MQMessage> next = in.next();
                    if (next.isEmpty()) {
                        break;
                    }
                    to.add(next.get(), "number " + (count + 1) + " of the file");
                }
            } catch (TextFileException e) {
                throw new IllegalArgumentException(e.getMessage() + "; " + to.flush()
                        + " messages before it were imported");
            }
            return to.flush();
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
                count++;
                if (messageId.isPresent()) {
                    break;
                }
            }
            return count;
        }
    }

    /** @param target empty for a delete */
    private int take(Optional<Target> target, boolean batches, BiConsumer<Letter, Instant> taken) throws MQException {
        try (DeadLetterQueue letters = DeadLetterQueue.open(manager, queue, DeadLetterQueue.SHARED)) {
            letters.allowBatches(batches);
            // One named message is done either way, or it would be reported as missing.
            BooleanSupplier cancelled = () -> messageId.isEmpty() && observer.isCancelled();
            int there = letters.depth();
            AtomicInteger count = new AtomicInteger();
            for (int seen = 0; seen < there && count.get() < most; seen++) {
                Letter letter = next(letters, DeadLetterQueue.HEAD).orElse(null);
                if (letter == null) {
                    break;
                }
                Instant began = Instant.now();
                letters.schedule(target, true, cancelled,
                        outcome -> count(letter, outcome, count, () -> taken.accept(letter, began)));
                if (messageId.isPresent() || observer.isCancelled()) {
                    break;
                } else if (count.get() + letters.scheduled() == most) {
                    letters.flush(cancelled); // some may have gone, and then others take their place
                }
            }
            letters.flush(cancelled);
            return count.get();
        }
    }

    private void count(Letter letter, Outcome outcome, AtomicInteger count, Runnable taken) {
        if (outcome.kind() == Outcome.Kind.REFUSED) {
            throw new RefusedException("message " + letter.messageId() + ": " + outcome.where() + ": "
                    + Reasons.describe(outcome.reason()) + "; " + count + " before it are done");
        } else if (outcome.kind() == Outcome.Kind.DONE) {
            taken.run();
            observer.handled(letter.messageId());
            count.incrementAndGet();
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
