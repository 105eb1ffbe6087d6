// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.BitSet;

/** Notes the number in each message's body. Any other body is poison. Thread safe. */
final class OrderBean implements MessageListener {
    /** Allocated at once, so that it does not look like a leak. */
    private final BitSet processed = new BitSet(1 << 21);
    private volatile boolean databaseDown;

    @Override
    public void onMessage(Message message) {
        if (databaseDown) {
            throw new UncheckedIOException(new ConnectException("Connection refused"));
        }
        try {
            note(Integer.parseInt(message.getBody(String.class).strip()));
        } catch (JMSException e) {
            throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
        }
    }

    private synchronized void note(int number) {
        processed.set(number);
    }

    /** A message that a cut has rolled back counts once. */
    synchronized int processed() {
        return processed.cardinality();
    }

    void databaseDown(boolean value) {
        databaseDown = value;
    }
}
