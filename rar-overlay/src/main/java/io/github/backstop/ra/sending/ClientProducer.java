// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;

/** A producer of IBM's client for the time that an application holds it. */
public interface ClientProducer extends AutoCloseable {

    /** A call of the client's producer. */
    @FunctionalInterface
    interface Use {
        void run(MessageProducer producer) throws JMSException;
    }

    void use(Use use) throws JMSException;

    @Override
    void close() throws JMSException;
}
