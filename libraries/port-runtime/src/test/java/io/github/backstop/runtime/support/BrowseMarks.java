// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import io.github.backstop.runtime.support.QueueModel.Queued;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The browse marks of one queue, after IBM's reference for the options of MQGMO. A cooperative mark ends after MARKINT,
 * or when the last cooperating handle closes. A handle's own mark ends when that handle removes it or closes. A get
 * ends both, and a rollback restores neither.
 */
final class BrowseMarks {

    /** The queue manager's default. */
    private static final long MARKINT_MILLIS = 5_000;

    private final List<Handle> handles = new ArrayList<>();
    /** Each cooperative mark with its end, the earliest first. */
    private final Map<Queued, Long> shared = new LinkedHashMap<>();

    /** Opened with MQOO_CO_OP. */
    final class Handle {
        private final Set<Queued> own = new HashSet<>();
        private final NavigableSet<Queued> unmarked = new TreeSet<>(QueueModel.ORDER);

        /** MQGMO_UNMARKED_BROWSE_MSG with MQGMO_MARK_BROWSE_CO_OP. Returns null if all are marked. */
        Queued markFirst(long now) {
            expire(now);
            Queued first = unmarked.pollFirst();
            if (first != null) {
                shared.put(first, now + MARKINT_MILLIS);
                handles.forEach(handle -> handle.unmarked.remove(first));
            }
            return first;
        }

        /** MQGMO_MARK_BROWSE_HANDLE. */
        void mark(Queued message) {
            own.add(message);
            unmarked.remove(message);
        }

        /** MQGMO_UNMARK_BROWSE_HANDLE, which leaves a cooperative mark as it is. */
        void unmark(Queued message) {
            own.remove(message);
            show(message);
        }

        private void show(Queued message) {
            if (!own.contains(message) && !shared.containsKey(message)) {
                unmarked.add(message);
            }
        }

        void close() {
            handles.remove(this);
            if (handles.isEmpty()) {
                shared.clear();
            }
        }
    }

    Handle open(Stream<Queued> available) {
        Handle handle = new Handle();
        available.forEach(handle::show);
        handles.add(handle);
        return handle;
    }

    /** The message has been put, or its get has been rolled back. */
    void appeared(Queued message) {
        handles.forEach(handle -> handle.show(message));
    }

    void got(Queued message) {
        shared.remove(message);
        for (Handle handle : handles) {
            handle.own.remove(message);
            handle.unmarked.remove(message);
        }
    }

    private void expire(long now) {
        while (!shared.isEmpty() && shared.values().iterator().next() <= now) {
            Queued message = shared.keySet().iterator().next();
            shared.remove(message);
            appeared(message);
        }
    }
}
