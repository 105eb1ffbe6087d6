// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import java.util.HashMap;

/**
 * Makes a producer without a destination wait for the queue manager's answer. Inside a transaction IBM's client does
 * not wait for its MQPUT1, and a failed put then shows only as a refused commit, without queue or reason.
 *
 * <p>The client asks the destination whether it may put asynchronously. Setting that property would also write it into
 * the JMSDestination that receivers see, so a copy of the destination only answers the question differently.
 */
public final class ConfirmedPuts {

    private ConfirmedPuts() { }

    /** Returns the destination itself if it says how it wants its puts, or is none of the client's. */
    public static Destination to(Destination destination) throws JMSException {
        if (!(destination instanceof MQDestination original)
                || original.getPutAsyncAllowed() != WMQConstants.WMQ_PUT_ASYNC_ALLOWED_AS_DEST) {
            return destination;
        }
        String uri = original.toString();
        MQDestination copy = original instanceof Topic ? new ConfirmedTopic(uri) : new ConfirmedQueue(uri);
        copy.putAll(new HashMap<>(original)); // a URI does not hold every property
        return copy;
    }

    private static boolean asksForAsyncPuts(String property) {
        return WMQConstants.WMQ_PUT_ASYNC_ALLOWED.equals(property);
    }

    private static final class ConfirmedQueue extends MQQueue {
        private static final long serialVersionUID = 1L;

        ConfirmedQueue(String uri) throws JMSException {
            super(uri);
        }

        @Override
        public int getIntProperty(String name) throws JMSException {
            return asksForAsyncPuts(name) ? WMQConstants.WMQ_PUT_ASYNC_ALLOWED_DISABLED : super.getIntProperty(name);
        }
    }

    private static final class ConfirmedTopic extends MQTopic {
        private static final long serialVersionUID = 1L;

        ConfirmedTopic(String uri) throws JMSException {
            super(uri);
        }

        @Override
        public int getIntProperty(String name) throws JMSException {
            return asksForAsyncPuts(name) ? WMQConstants.WMQ_PUT_ASYNC_ALLOWED_DISABLED : super.getIntProperty(name);
        }
    }
}
