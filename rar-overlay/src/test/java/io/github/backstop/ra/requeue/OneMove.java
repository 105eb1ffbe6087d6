// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.port.verdict.Step;
import io.github.backstop.requeue.jms.FailureDetails;

/**
 * The engine moves a message that IBM's client would never let it see: one that cannot be parsed is moved by the client
 * itself, before the port hears of it.
 */
public final class OneMove {
    private OneMove() { }

    /**
     * @param backoutQueue blank = none
     * @return whether the message was moved, not kept or not found
     */
    public static boolean of(MQQueueManager connection, byte[] messageId, String backoutQueue) throws MQException {
        try (QueueCursor cursor = QueueCursor.open(connection, "Q1", QueueCursor.INPUT);
                MoveHandles handles = new MoveHandles(connection, cursor)) {
            LadderRoute route = new LadderRoute(handles, new SourceQueue("port", "QM1", "Q1"),
                    MoveOrder.poison(new RequeueRule(1, backoutQueue), false), FailureDetails.NONE,
                    (put, queue, why) -> { });
            return cursor.next(messageId, 0, 0).isPresent()
                    && route.move().orElse(null) instanceof Step.Commit;
        }
    }
}
