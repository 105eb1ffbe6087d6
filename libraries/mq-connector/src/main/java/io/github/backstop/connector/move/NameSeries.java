// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds many messages that are asked for in about the order of their queue, by reading ahead. It gives up on a
 * selection so sparse, or on messages so long, that asking for each MsgId costs less. Costs are counted in bytes.
 */
final class NameSeries implements AutoCloseable {
    /** What one round trip brings. */
    private static final int ROUND_TRIP = 100 * 1024;
    private static final int DESCRIPTOR = 364;
    /** How far it reads without finding a message, and how much it keeps of what it has passed. */
    private static final int REACH = 10 * ROUND_TRIP;

    private final QueueCursor cursor;
    private final Map<MessageName, SeenMessage> passed = new LinkedHashMap<>();
    private int passedCost;
    private int credit = REACH;
    private int asked;
    private ReadAhead ahead; // null until the series is long

    NameSeries(QueueCursor cursor) {
        this.cursor = cursor;
    }

    /** An empty result does not mean that the message has gone, nor another that it is still there. */
    Optional<SeenMessage> find(MessageName name) throws MQException {
        if (ahead == null) {
            if (++asked <= ReadAhead.WORTHWHILE) {
                return Optional.empty();
            }
            ahead = new ReadAhead(cursor);
        }
        while (!passed.containsKey(name) && credit > 0) {
            ahead.next(OperatorQueue.HEAD, 0).ifPresentOrElse(this::pass, () -> credit = 0);
        }
        SeenMessage found = passed.remove(name);
        if (found != null) {
            passedCost -= cost(found);
            credit = Math.min(REACH, credit + ROUND_TRIP);
        }
        return Optional.ofNullable(found);
    }

    private void pass(SeenMessage message) {
        passed.put(message.name(), message);
        credit -= cost(message);
        passedCost += cost(message);
        for (Iterator<SeenMessage> oldest = passed.values().iterator(); passedCost > REACH + 2 * ROUND_TRIP;) {
            passedCost -= cost(oldest.next());
            oldest.remove();
        }
    }

    private static int cost(SeenMessage message) {
        return DESCRIPTOR + (message.length() < ReadAhead.LONGEST ? message.length() : ReadAhead.LONGEST + ROUND_TRIP);
    }

    @Override
    public void close() {
        if (ahead != null) {
            ahead.close();
        }
    }
}
