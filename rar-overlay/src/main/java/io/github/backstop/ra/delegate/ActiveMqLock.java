// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import jakarta.resource.spi.ResourceAdapter;
import java.lang.reflect.Field;
import java.util.Optional;

/**
 * ActiveMQ's adapter keeps its consumers in a HashMap, which it locks to remove an entry but not to add one. If a race
 * loses an entry, deactivation does nothing and the consumer keeps its prefetched messages.
 *
 * <p>A lock of our own would have to cover the whole deactivation, so one slow bean would block every port's start.
 */
final class ActiveMqLock {
    private static final String MAP = "endpointWorkers";

    private ActiveMqLock() { }

    /** Returns the map, which is its own lock. Empty if this version of the adapter has none that can be read. */
    static Optional<Object> of(ResourceAdapter adapter) {
        Class<?> type = adapter.getClass();
        while (type != null && Provider.of(type.getName()) != Provider.ACTIVEMQ) {
            type = type.getSuperclass(); // a built adapter extends the provider's
        }
        if (type == null) {
            return Optional.empty();
        }
        try {
            Field field = type.getDeclaredField(MAP);
            return field.trySetAccessible() ? Optional.ofNullable(field.get(adapter)) : Optional.empty();
        } catch (ReflectiveOperationException otherVersion) {
            return Optional.empty();
        }
    }
}
