// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Optional;

/** Gets what a {@link Finder} has found, inside the transaction that the loop has begun. */
@FunctionalInterface
public interface Fetch {

    /** Where a fetched message goes. */
    @FunctionalInterface
    interface Bean {
        /** Never throws. Returns false if the message must go back to its queue. */
        boolean deliver(Message message);
    }

    /** Gets the message, if it is still there, and passes it to the bean. */
    void run(PooledSession session, Bean bean) throws JMSException;

    /** Returns the id of the message, if the finder knows it. */
    default Optional<String> messageId() {
        return Optional.empty();
    }

    /** Called once, before the session is free again, even if {@link #run} was not. */
    default void finished() { }
}
