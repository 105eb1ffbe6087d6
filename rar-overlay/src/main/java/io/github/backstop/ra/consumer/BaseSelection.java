// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.ra.inbound.MessageSource;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import java.util.HexFormat;

/** Whether a selector matches a message, as IBM's base classes tell. The JMS classes would move one at BOTHRESH. */
enum BaseSelection {
    SELECTED,
    /** Also if the message is not on the queue just now. */
    NOT_SELECTED,
    UNKNOWN;

    static BaseSelection ask(MessageSource source, MQQueueManager connection, MessageReference message,
                             String selector) {
        byte[] id = new MessageName(message.messageId(), "").bytes();
        try (QueueCursor selected = QueueCursor.selecting(connection, source.queue().name(), selector)) {
            while (selected.next(id, 0, 0).isPresent()) {
                if (HexFormat.of().formatHex(selected.currentToken()).equals(message.token())) {
                    return SELECTED;
                }
            }
            return NOT_SELECTED;
        } catch (MQException e) { // a session's get applies the selector, and reports what lasts
            AdapterMessage.PROVIDER_ERROR.debug(source.port(), MqFailure.of(e).text());
            return UNKNOWN;
        }
    }
}
