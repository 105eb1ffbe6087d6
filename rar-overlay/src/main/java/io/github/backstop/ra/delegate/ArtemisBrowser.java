// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import jakarta.jms.JMSException;
import jakarta.jms.QueueBrowser;
import java.lang.reflect.Field;
import java.util.Enumeration;
import java.util.concurrent.TimeUnit;

/**
 * Finds the true end of a queue on Artemis. Its browser reports the end whenever the broker has nothing that it may
 * send. But another thread of the client returns the credits for what was read, and on a busy host it comes too late.
 */
final class ArtemisBrowser {
    private static final long MAX_WAIT_SECONDS = 30;

    private ArtemisBrowser() { }

    /** Asks once more, after all credits have been sent. No public method waits for that. */
    static boolean hasMoreAfterAll(QueueBrowser browser, Enumeration<?> messages) throws JMSException {
        try {
            Object credits = field(field(browser, "consumer"), "pendingFlowControl");
            if (!(Boolean) credits.getClass().getMethod("await", long.class, TimeUnit.class)
                    .invoke(credits, MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new JMSException("Artemis's client has not asked its broker for the rest of the queue");
            }
        } catch (ReflectiveOperationException e) {
            throw (JMSException) new JMSException("cannot tell whether Artemis's client has shown the whole queue: "
                    + e).initCause(e);
        }
        return messages.hasMoreElements();
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
