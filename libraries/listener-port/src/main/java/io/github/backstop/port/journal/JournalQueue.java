// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.common.SharedObjects;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import javax.management.MBeanServer;

/**
 * The bounded queue from all ports of a server to the console's journal. An entry is names and values in turn.
 *
 * <p>Its two MBeans are plain JDK collections, registered by whoever needs them first. They therefore outlive the
 * redeployment of adapter, application and console without keeping any of their class loaders.
 */
public final class JournalQueue {

    public static final int CAPACITY = 11_000;

    private static final String NAME = "io.github.backstop.internal:type=JournalQueue,name=";
    private static final String DROPPED = "dropped";
    private static final String REPORTED = "droppedReported";
    private static final String SPOOL = "spoolDirectory";
    private static final String FAILED = "failedMessages";

    private final Queue<Object> entries;
    private final Map<String, Object> state;
    private final FailureFilter failed;
    private final EarlyCommits early;

    @SuppressWarnings("unchecked") // JMX proxies have no type arguments
    public JournalQueue(MBeanServer server) {
        entries = SharedObjects.named(server, NAME + "entries", Queue.class, new ArrayBlockingQueue<>(CAPACITY));
        state = SharedObjects.named(server, NAME + "state", Map.class, new ConcurrentHashMap<>());
        failed = new FailureFilter((AtomicLongArray) state.computeIfAbsent(FAILED, any -> FailureFilter.newWords()));
        early = new EarlyCommits(this, state);
    }

    public EarlyCommits early() {
        return early;
    }

    /** Returns what this server knows of failed messages. Its ports add their own, and the console all others. */
    public FailureFilter failed() {
        return failed;
    }

    /** Never waits. If the queue is full, the lines of history that the entry stands for count as dropped. */
    public void offer(List<String> entry, int rows) {
        if (!entries.offer(entry.toArray(String[]::new))) {
            countDropped(rows);
        }
    }

    /** Removes and returns the oldest entries. */
    public List<List<String>> take(int limit) {
        return Stream.generate(entries::poll).limit(limit).takeWhile(Objects::nonNull)
                .map(entry -> entry instanceof String[] fields ? Arrays.asList(fields) : List.<String>of()).toList();
    }

    public int size() {
        return entries.size();
    }

    /** Returns the count since the server started. */
    public long dropped() {
        return (Long) state.getOrDefault(DROPPED, 0L);
    }

    public void countDropped(long count) {
        state.merge(DROPPED, count, (before, more) -> (Long) before + (Long) more);
    }

    /** Returns how many were dropped since the last call. */
    public long takeUnreportedDrops() {
        long dropped = dropped();
        return dropped - (Long) Objects.requireNonNullElse(state.put(REPORTED, dropped), 0L);
    }

    /** Tells ports that close after the console where to leave their last entries. */
    public void startSpooling(JournalSpool spool) {
        state.put(SPOOL, spool.directory().toString());
    }

    public void stopSpooling() {
        state.remove(SPOOL);
    }

    Optional<JournalSpool> spool() {
        return Optional.ofNullable(state.get(SPOOL)).map(directory -> new JournalSpool(Path.of(directory.toString())));
    }
}
