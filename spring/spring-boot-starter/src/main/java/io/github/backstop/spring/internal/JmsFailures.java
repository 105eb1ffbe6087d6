// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.MQException;
import jakarta.jms.JMSException;

/** Gives a failure the form in which Spring's container reports one. */
final class JmsFailures {
    private JmsFailures() { }

    /** Applications read MQ's reason from the linked exception. */
    static JMSException of(String reason, Throwable cause) {
        if (cause instanceof JMSException own) {
            return own;
        }
        String code = cause instanceof MQException mq ? String.valueOf(mq.getReason()) : null;
        JMSException failure = new JMSException(reason, code);
        failure.setLinkedException(cause instanceof Exception linked ? linked : null);
        return failure;
    }
}
