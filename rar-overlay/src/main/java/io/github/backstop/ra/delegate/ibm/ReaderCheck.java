// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;
import java.util.Optional;

/**
 * Looks at the port's queue for signs that nobody reads it. It needs INQ and BROWSE there, as IBM's adapter does. It
 * keeps its connection, because a break is the only trace that a short outage leaves. For one thread at a time.
 */
final class ReaderCheck {
    private static final int[] SELECTORS = {CMQC.MQIA_OPEN_INPUT_COUNT, CMQC.MQIA_CURRENT_Q_DEPTH,
        CMQC.MQIA_INHIBIT_GET};

    /** @param waiting the id of the first message that the adapter should take */
    record Sight(boolean hasReader, Optional<String> waiting) { }

    private final OwnConnection own;
    private final SelectedMessages selected;
    private MQQueueManager manager; // null after a failure

    ReaderCheck(OwnConnection own) throws MQException {
        this.own = own;
        selected = new SelectedMessages(own);
        manager = own.origin().connect(own.connections);
    }

    boolean isConnected() {
        return manager != null;
    }

    /** Call {@link #disconnect} if it throws. */
    Sight look() throws MQException, JMSException {
        if (manager == null) {
            manager = own.connections.baseConnection(); // also a queue manager that was created anew
        }
        int[] values = QueueInquiry.numbers(manager, own.origin().baseName(), SELECTORS);
        if (values[2] == CMQC.MQQA_GET_INHIBITED) {
            throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_GET_INHIBITED, this);
        }
        return new Sight(values[0] > 0, values[1] == 0 ? Optional.empty() : waiting());
    }

    private Optional<String> waiting() throws MQException, JMSException {
        if (own.selector == null) {
            return firstUnmarked();
        }
        int threshold = own.origin().rule(manager).threshold();
        return selected.first(JmsLookup.below(threshold, own.selector))
                .map(SelectedMessages.Found::id);
    }

    /** A marked message waits for a session of some server. The handle must not stay open, or marks would too. */
    private Optional<String> firstUnmarked() throws MQException {
        MQQueue queue = manager.accessQueue(own.queueName(), CMQC.MQOO_BROWSE | CMQC.MQOO_CO_OP
                | CMQC.MQOO_NO_READ_AHEAD | CMQC.MQOO_FAIL_IF_QUIESCING);
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = CMQC.MQGMO_BROWSE_FIRST | CMQC.MQGMO_UNMARKED_BROWSE_MSG | CMQC.MQGMO_ACCEPT_TRUNCATED_MSG;
        MQMessage message = new MQMessage();
        try {
            queue.get(message, options, 0);
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_NO_MSG_AVAILABLE) {
                return Optional.empty();
            } else if (e.getCompCode() != CMQC.MQCC_WARNING) {
                throw e;
            }
        } finally {
            queue.close();
        }
        return Optional.of(MessageName.of(message.messageId, "").messageId());
    }

    void disconnect() {
        MQQueueManager old = manager;
        manager = null;
        selected.close();
        try {
            if (old != null) {
                old.disconnect();
            }
        } catch (MQException e) {
            AdapterMessage.PROVIDER_ERROR.debug(own.port, MqFailure.of(e).text());
        }
    }
}
