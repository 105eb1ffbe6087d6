// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.destination;

import com.ibm.mq.jakarta.jms.MQDestination;
import jakarta.jms.Destination;
import java.util.Objects;

/** Compares destinations of IBM's client by name and properties. Their own {@code equals} also wants the same class. */
public final class SameDestination {
    private SameDestination() { }

    /** The URI has the type, the name and most properties. The hash covers the others. */
    public static boolean test(Destination own, Object other) {
        return other instanceof MQDestination && own.hashCode() == other.hashCode()
                && Objects.equals(own.toString(), other.toString());
    }
}
