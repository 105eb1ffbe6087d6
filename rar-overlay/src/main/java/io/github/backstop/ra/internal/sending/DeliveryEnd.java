// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.sending;

import java.util.Optional;

/** Tells the sessions that a bean opens when its delivery and the delivery's transaction are over. */
public final class DeliveryEnd {
    private static final ThreadLocal<DeliveryEnd> CURRENT = new ThreadLocal<>();

    private volatile boolean reached;

    private DeliveryEnd() { }

    /** The same thread must call {@link #reach}. */
    public static DeliveryEnd expect() {
        DeliveryEnd end = new DeliveryEnd();
        CURRENT.set(end);
        return end;
    }

    /** Empty on a thread that delivers no message. */
    public static Optional<DeliveryEnd> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    public void reach() {
        CURRENT.set(null);
        reached = true;
    }

    public boolean isReached() {
        return reached;
    }

    /** Whether the delivery is still running, on another thread. */
    public boolean isAwaitedElsewhere() {
        return !reached && !equals(CURRENT.get());
    }
}
