// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** For which transaction a pool has reserved each connection. That lasts until the pool hears of the completion. */
final class Reservations {
    private record Reservation(Object transaction, UserRequest user) { }

    private final Map<ManagedMqConnection, Reservation> all = new ConcurrentHashMap<>();

    void add(ManagedMqConnection connection, Object transaction, UserRequest user) {
        all.put(connection, new Reservation(transaction, user));
    }

    void remove(ManagedMqConnection connection) {
        all.remove(connection);
    }

    void removeAllOf(Object transaction) {
        all.values().removeIf(reservation -> reservation.transaction().equals(transaction));
    }

    /** Whether the transaction has a connection that was asked for, or has signed on, as this user. */
    boolean hasConnectionToShare(Object transaction, UserRequest user) {
        return all.entrySet().stream().anyMatch(entry -> {
            UserRequest asked = entry.getValue().user();
            return entry.getValue().transaction().equals(transaction) && entry.getKey().canBeSharedIn(transaction)
                    && (user.equals(asked) || user.equals(entry.getKey().userFor(asked)));
        });
    }
}
