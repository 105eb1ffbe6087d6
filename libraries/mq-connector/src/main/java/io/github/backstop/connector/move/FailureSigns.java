// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.InquiredQueues.Attributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells failed messages from those that may wait for a stopped port, which leaves no trace on its queue. It is for a
 * caller that does not know all ports. Not thread safe.
 */
final class FailureSigns {
    private final MQQueueManager manager;
    private final String source;
    private final InquiredQueues queues;
    private final Map<Optional<Target>, Boolean> byTarget = new HashMap<>();

    FailureSigns(MQQueueManager manager, String source, InquiredQueues queues) {
        this.manager = manager;
        this.source = source;
        this.queues = queues;
    }

    /** Returns how many of the first moves are of failed messages. */
    int countFailed(List<Move> moves) throws MQException {
        int count = 0;
        while (count < moves.size() && hasFailed(moves.get(count))) {
            count++;
        }
        return count;
    }

    private boolean hasFailed(Move move) throws MQException {
        if (move.message().start().format.strip().equals(CMQC.MQFMT_DEAD_LETTER_HEADER.strip())) {
            return true;
        }
        if (!byTarget.containsKey(move.target())) {
            byTarget.put(move.target(), isSource(backoutQueueOf(move.target())) || isSource(deadLetterQueue()));
        }
        return byTarget.get(move.target());
    }

    private String backoutQueueOf(Optional<Target> target) throws MQException {
        return target.isEmpty() ? ""
                : queues.ask(target.get().queue(), target.get().manager()).map(Attributes::backoutQueue).orElse("");
    }

    private String deadLetterQueue() throws MQException {
        try {
            return manager.getAttributeString(CMQC.MQCA_DEAD_LETTER_Q_NAME, CMQC.MQ_Q_NAME_LENGTH).strip();
        } catch (MQException e) {
            if (Mover.endsUnitOfWork(e)) {
                throw e;
            }
            return "";
        }
    }

    private boolean isSource(String queue) throws MQException {
        if (queue.isEmpty() || queue.equals(source)) {
            return !queue.isEmpty();
        }
        Optional<String> base = queues.baseName(queue, "");
        return base.isPresent() && base.equals(queues.baseName(source, ""));
    }
}
