// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** For which transaction a pool has reserved each connection. That lasts until the pool hears of the completion. */
final class Reservations {
    private final Map<ManagedMqConnection, Object> transactions = new ConcurrentHashMap<>();

    void add(ManagedMqConnection connection, Object transaction) {
        transactions.put(connection, transaction);
    }

    void remove(ManagedMqConnection connection) {
        transactions.remove(connection);
    }

    /** A connection with an open handle does not count, because the pool ends its reservation without a clean-up. */
    boolean hasFreeConnection(Object transaction) {
        return transactions.entrySet().stream()
                .anyMatch(entry -> entry.getValue().equals(transaction) && entry.getKey().isFree());
    }
}
