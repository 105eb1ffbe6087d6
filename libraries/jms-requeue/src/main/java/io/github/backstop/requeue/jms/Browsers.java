// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;

/** Opens browsers of any provider that never read ahead, as they would then report messages that have gone. */
public final class Browsers {
    /** WMQConstants.WMQ_READ_AHEAD_ALLOWED_DISABLED. IBM's classes may be visible only to the wrapped adapter. */
    private static final int DISABLED = 0;

    private Browsers() { }

    /** A null selector shows every message. */
    public static QueueBrowser open(Session session, String name, String selector) throws JMSException {
        Queue queue = session.createQueue(name);
        try {
            queue.getClass().getMethod("setReadAheadAllowed", int.class).invoke(queue, DISABLED);
        } catch (NoSuchMethodException anotherProvider) {
            // only IBM MQ has DEFREADA, and this method of MQDestination overrides it
        } catch (ReflectiveOperationException e) {
            throw (JMSException) new JMSException("cannot switch off read-ahead on queue " + name).initCause(e);
        }
        return selector == null ? session.createBrowser(queue) : session.createBrowser(queue, selector);
    }
}
