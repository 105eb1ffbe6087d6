// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import jakarta.jms.JMSException;

/**
 * Says which message is next. A finder takes a free session from its {@link DeliveryLoop} before it looks, and returns
 * it with a {@link Fetch}. A loop may have several finders.
 */
public interface Finder {

    /** Begins to look for messages. If it throws, it leaves nothing open. */
    void start() throws JMSException, MQException;

    /** Ends waits that would not notice by themselves that the loop has closed. */
    default void close() throws JMSException { }
}
