// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.Enumeration;

/** A browser that closes with its session. */
final class BrowserHandle implements QueueBrowser {
    private final SessionBinding binding;
    private final Queue queue;
    private final PerSession<QueueBrowser> browsers;
    private final String selector;
    private final Runnable removeReader;
    private volatile boolean closed;

    BrowserHandle(SessionBinding binding, Queue queue, PerSession.Factory<QueueBrowser> factory) throws JMSException {
        this.binding = binding;
        this.queue = queue;
        browsers = new PerSession<>(factory);
        binding.pin();
        selector = binding.call(lease -> browsers.get(lease).getMessageSelector());
        removeReader = binding.addReader(false);
    }

    @Override
    public Queue getQueue() throws JMSException {
        checkOpen();
        return queue;
    }

    @Override
    public String getMessageSelector() throws JMSException {
        checkOpen();
        return selector;
    }

    @Override
    public Enumeration<Message> getEnumeration() throws JMSException {
        checkOpen();
        return binding.call(lease -> {
            QueueBrowser browser = browsers.get(lease);
            return new Cursor(lease, browser, browser.getEnumeration());
        });
    }

    @Override
    public void close() {
        closed = true;
        removeReader.run();
        browsers.close();
    }

    private void checkOpen() throws IllegalStateException {
        if (closed || binding.isClosed()) {
            throw new IllegalStateException("the browser is closed");
        }
    }

    /** Fails once its browser is closed, so that an interrupted scan is not mistaken for the end of the queue. */
    @SuppressWarnings("JdkObsolete") // QueueBrowser requires an Enumeration
    private record Cursor(Lease lease, QueueBrowser browser, Enumeration<?> messages) implements Enumeration<Message> {
        @Override
        public boolean hasMoreElements() {
            return open().hasMoreElements();
        }

        @Override
        public Message nextElement() {
            return (Message) open().nextElement();
        }

        private Enumeration<?> open() {
            if (!lease.holds(browser)) {
                throw new IllegalStateRuntimeException("the browser is closed, or its session has moved to another "
                        + "transaction" + Lease.SHARING_ADVICE);
            }
            return messages;
        }
    }
}
