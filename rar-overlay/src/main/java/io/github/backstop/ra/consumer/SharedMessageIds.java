// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.JmsLookup;
import java.util.ArrayList;
import java.util.List;

/** JMS cannot get by token: it gets the first message with an id. That may be another one, which must still wait. */
final class SharedMessageIds {

    /** Each costs a round trip, and a sender may give all its messages one id. */
    private static final int MOST_AHEAD = 64;

    private SharedMessageIds() { }

    /**
     * Returns the messages with the same id that lie before this one. For a message that was never backed out one is
     * enough, because its count tells it from all that wait.
     */
    static List<MessageReference> ahead(DescriptorBrowser browser, MessageReference message) throws MQException {
        int most = message.backoutCount() == 0 ? 1 : MOST_AHEAD;
        List<MessageReference> ahead = new ArrayList<>();
        browser.search(message.messageId(), CMQC.MQGMO_NONE,
                other -> other.token().equals(message.token()) || (ahead.add(other) && ahead.size() >= most));
        return ahead;
    }

    /** Adds the message's backout count to a selector, which may be null. */
    static String withCount(MessageReference message, String selector) {
        return JmsLookup.both(JmsLookup.BACKOUT_COUNT + " = " + message.backoutCount(), selector);
    }
}
