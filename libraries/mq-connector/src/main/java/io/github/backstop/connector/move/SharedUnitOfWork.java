// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;

/**
 * One unit of work for several messages, whose puts wait for no answer. It cannot tell which put has failed, so after
 * a failure the caller repeats them one by one.
 */
public final class SharedUnitOfWork {
    public static final int MOST_MESSAGES = 50;
    public static final int MOST_BYTES = 4 << 20;

    /** Gets and puts the messages. */
    public interface Work {
        void in(SharedUnitOfWork unit) throws MQException;
    }

    private boolean hasPuts;

    private SharedUnitOfWork() {
    }

    /**
     * Returns true if all of the work is committed, and false if all of it is backed out.
     *
     * @throws MQException if the connection has failed; all of it may then have been committed
     */
    public static boolean attempt(MQQueueManager manager, Work work) throws MQException {
        boolean committing = false;
        boolean unfinished = true;
        try {
            SharedUnitOfWork unit = new SharedUnitOfWork();
            work.in(unit);
            // A commit succeeds although the put of a non-persistent message has failed, which would lose it.
            if (unit.hasPuts && manager.getAsyncStatus().putFailureCount > 0) {
                return false;
            }
            committing = true;
            manager.commit();
            unfinished = false;
            return true;
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_BACKED_OUT || !(committing || Mover.endsUnitOfWork(e))) {
                return false;
            }
            unfinished = e.getReason() != CMQC.MQRC_CONNECTION_BROKEN;
            throw e;
        } finally {
            if (unfinished) {
                manager.backout(); // a disconnect would commit the gets
            }
        }
    }

    /** @param options say what context the message gets */
    public void put(MQQueue queue, MQMessage message, MQPutMessageOptions options) throws MQException {
        // Not MQPMO_FAIL_IF_QUIESCING: some queue managers do not count that refusal (APAR IT22401).
        options.options |= CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_ASYNC_RESPONSE;
        hasPuts = true;
        queue.put(message, options);
    }
}
