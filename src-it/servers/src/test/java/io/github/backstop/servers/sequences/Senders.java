// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** What a bean or a static field keeps: a sender for each pool that it has used. */
public final class Senders implements AutoCloseable {

    /** Those that the application can still reach. */
    private static final Set<Senders> REACHABLE = ConcurrentHashMap.newKeySet();

    private final Map<Pool, Sender> senders = new ConcurrentHashMap<>();
    private final Function<Pool, Sender> kind;

    Senders(Function<Pool, Sender> kind) {
        this.kind = kind;
    }

    static void closeAll() {
        REACHABLE.forEach(Senders::close);
    }

    Sender of(Pool pool) {
        REACHABLE.add(this);
        return senders.computeIfAbsent(pool, kind);
    }

    /** The server discards the bean, so the application will not close these. */
    void abandon() {
        REACHABLE.remove(this);
    }

    /** The next use opens a new sender. */
    @Override
    public void close() {
        REACHABLE.remove(this);
        senders.values().forEach(Sender::close);
        senders.clear();
    }
}
