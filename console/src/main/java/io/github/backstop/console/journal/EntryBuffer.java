// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * The console's end of the buffer that ports fill: see JournalBuffer in the listener-port library. Both MBeans are
 * plain JDK collections, so they outlive every deployment and hold on to no class loader.
 */
final class EntryBuffer {

    static final int CAPACITY = 11_000;

    private static final String DROPPED = "dropped";
    private static final String REPORTED = "droppedReported";
    private static final String SPOOL = "spoolDirectory";

    private final Queue<Object> entries;
    private final Map<String, Object> state;

    @SuppressWarnings("unchecked") // JMX proxies have no type arguments
    EntryBuffer(MBeanServer server) {
        entries = shared(server, "entries", Queue.class, new ArrayBlockingQueue<>(CAPACITY));
        state = shared(server, "state", Map.class, new ConcurrentHashMap<>());
    }

    private static <T> T shared(MBeanServer server, String part, Class<T> type, T fresh) {
        try {
            ObjectName name = new ObjectName("io.github.backstop.internal:type=JournalBuffer,name=" + part);
            try {
                server.registerMBean(new StandardMBean(fresh, type), name);
            } catch (InstanceAlreadyExistsException expected) {
                // An adapter or an earlier deployment came first.
            }
            return JMX.newMBeanProxy(server, name, type);
        } catch (JMException e) {
            throw new IllegalStateException("the journal's buffer could not be registered in JMX", e);
        }
    }

    void offer(PendingEntry entry) {
        if (!entries.offer(entry.fields().toArray(String[]::new))) {
            countDropped(entry.messageIds().size());
        }
    }

    /** Takes the oldest entries, until they amount to this many rows. */
    List<PendingEntry> take(int maxRows) {
        List<PendingEntry> taken = new ArrayList<>();
        int rows = 0;
        while (rows < maxRows) {
            Object next = entries.poll();
            if (next == null) {
                break;
            }
            Optional<PendingEntry> entry = PendingEntry.parse(next);
            entry.ifPresentOrElse(taken::add, () -> countDropped(1));
            rows += entry.map(valid -> valid.messageIds().size()).orElse(1);
        }
        return taken;
    }

    int size() {
        return entries.size();
    }

    long dropped() {
        return (Long) state.getOrDefault(DROPPED, 0L);
    }

    void countDropped(long count) {
        state.merge(DROPPED, count, (before, more) -> (Long) before + (Long) more);
    }

    /** Returns how many were dropped since the last call. */
    long takeUnreportedDrops() {
        long dropped = dropped();
        return dropped - (Long) Objects.requireNonNullElse(state.put(REPORTED, dropped), 0L);
    }

    /** Tells ports that close after the console where to leave their last entries. */
    void startSpooling(Path directory) {
        state.put(SPOOL, directory.toString());
    }

    void stopSpooling() {
        state.remove(SPOOL);
    }
}
