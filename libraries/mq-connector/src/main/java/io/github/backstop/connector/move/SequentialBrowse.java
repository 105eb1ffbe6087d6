// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Browses one message after another. A pass from the start of the queue reads ahead once it has proved long. */
final class SequentialBrowse {
    private final QueueCursor cursor;
    /** The tokens of the first messages of the pass, which a handle that reads ahead shows once more. */
    private final Set<ByteBuffer> first = new HashSet<>();
    private boolean fromStart;
    private ReadAhead ahead; // null until the pass is long

    SequentialBrowse(QueueCursor cursor) {
        this.cursor = cursor;
    }

    /** Makes the next message the cursor's current one. */
    Optional<MQMessage> next(int length, int waitMillis) throws MQException {
        if (cursor.isAtStart()) {
            end();
            fromStart = true;
        }
        if (ahead == null && first.size() == ReadAhead.WORTHWHILE) {
            ahead = new ReadAhead(cursor);
        }
        if (ahead != null) {
            return nextAhead(length, waitMillis);
        }
        Optional<MQMessage> next = cursor.next(null, length, waitMillis);
        if (next.isPresent() && fromStart) {
            first.add(ByteBuffer.wrap(cursor.currentToken()));
        }
        return next;
    }

    private Optional<MQMessage> nextAhead(int length, int waitMillis) throws MQException {
        Optional<SeenMessage> next = ahead.next(length, waitMillis);
        while (next.isPresent() && first.remove(ByteBuffer.wrap(next.get().token()))) {
            next = ahead.next(length, waitMillis);
        }
        if (next.isEmpty()) {
            return Optional.empty();
        }
        cursor.returnTo(next.get());
        return Optional.of(MessageCopies.start(next.get().start(), length));
    }

    /** Ends the pass, so that the next message is the one behind the cursor. */
    void end() {
        if (ahead != null) {
            ahead.close();
            ahead = null;
        }
        first.clear();
        fromStart = false;
    }
}
