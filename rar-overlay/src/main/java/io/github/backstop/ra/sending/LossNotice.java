// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import jakarta.resource.spi.CommException;

/**
 * Tells a port that its bean has lost a pooled connection. The port's own connection may still work, and no exception
 * need say so: the client gives no reason for a failed XA call, and a server reports no failed prepare.
 */
public final class LossNotice {
    /** Holds no class of the adapter, because the server's threads outlive it. */
    private static final ThreadLocal<String> SEEN = new ThreadLocal<>();

    private LossNotice() { }

    /** Notes the loss for the delivery on this thread. */
    public static void note(String reason) {
        SEEN.set(reason);
    }

    public static void clear() {
        SEEN.set(null);
    }

    /**
     * Returns the cause of this thread's rollback, wrapped in the exception of an outage if a loss was noted.
     *
     * @param thrown may be null
     */
    public static Throwable explain(Throwable thrown) {
        String reason = SEEN.get();
        return reason == null ? thrown : new CommException("a pooled connection of the bean broke: " + reason, thrown);
    }
}
