// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Finds the message that kills the JVM. If a message was backed out without the port seeing it fail, a file is written
 * before its redelivery and deleted afterwards. A file that exists at start-up therefore means that the JVM crashed in
 * that delivery. Such messages are then delivered one at a time, across all ports of the JVM, and only the one that
 * keeps crashing it is moved. Thread safe.
 *
 * <p>A file has four lines: the format's version 1, the number of crashes, the message's id and its fingerprint.
 */
public final class CrashNotes {

    /** More than one, because another message in the same JVM may have caused the first crash. */
    static final int MAX_CRASHES = 3;
    private static final String SUFFIX = ".delivery";
    /** After this time, a delivery that hangs no longer holds up the other suspects. */
    private static final Duration LONGEST_TURN = Duration.ofMinutes(5);
    private static final int MAX_PUT_BACK = 1000;

    /** What is to happen to a message that is about to reach the bean. */
    public enum Decision { DELIVER, WAIT, MOVE }

    /** Receives errors in reading or writing a file. Deliveries continue without the file. */
    public interface Trouble {
        void with(Path file, IOException cause);
    }

    /** @param stopped whether its application has begun to stop */
    private record Running(MessageKey message, long turnEnds, Thread thread, boolean stopped) { }

    private final NoteFiles files;
    private final AtomicLong turn;
    private final LongSupplier millis;
    private final Map<MessageKey, Integer> crashes = new ConcurrentHashMap<>();
    private final Set<String> suspectIds = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Map<Object, Running> running = new ConcurrentHashMap<>();

    /** @param turn a lease that the ports of a JVM share: the time at which it expires, or Long.MIN_VALUE if free */
    public CrashNotes(Optional<Path> directory, AtomicLong turn, LongSupplier millis, Trouble trouble) {
        this.turn = turn;
        this.millis = millis;
        files = new NoteFiles(directory, SUFFIX, trouble);
        files.load(this::read);
    }

    private boolean read(List<String> lines) {
        if (lines.size() < 4 || !lines.get(1).matches("\\d{1,9}")) {
            return false;
        }
        crashes.put(new MessageKey(lines.get(2), new Fingerprint(lines.get(3))), Integer.valueOf(lines.get(1)));
        suspectIds.add(lines.get(2));
        return true;
    }

    /** Remembers that a crash may have backed this message out, before a put-back resets its backout count. */
    public void hidden(String id) {
        synchronized (suspectIds) {
            if (suspectIds.add(id) && suspectIds.size() > MAX_PUT_BACK + crashes.size()) {
                suspectIds.remove(suspectIds.iterator().next());
            }
        }
    }

    /** Returns whether a message with this id needs {@link #begin} even if it was never backed out. */
    public boolean suspects(String id) {
        return suspectIds.contains(id);
    }

    /** If the result is {@link Decision#DELIVER}, {@link #end} must follow. */
    public Decision begin(Object delivery, MessageKey message) {
        int before = crashes.getOrDefault(message, 0);
        long now = millis.getAsLong();
        long turnEnds = now + LONGEST_TURN.toMillis();
        if (before >= MAX_CRASHES) {
            return Decision.MOVE;
        } else if (before > 0 && turn.getAndUpdate(ends -> ends <= now ? turnEnds : ends) > now) {
            return Decision.WAIT;
        }
        running.put(delivery, new Running(message, before > 0 ? turnEnds : Long.MIN_VALUE, Thread.currentThread(),
                false));
        files.write(message, String.valueOf(before + 1));
        return Decision.DELIVER;
    }

    /** The JVM has survived the delivery. */
    public void end(Object delivery) {
        Running ended = running.isEmpty() ? null : running.remove(delivery);
        if (ended != null) {
            turn.compareAndSet(ended.turnEnds(), Long.MIN_VALUE);
            forget(ended.message());
        }
    }

    /**
     * The application stops in an orderly way, so the JVM may end in these deliveries through no fault of theirs. One
     * that stops the application itself, or has called {@code System.exit}, is the cause and still counts. The stop's
     * first step decides, because a container may take the later ones on other threads.
     */
    public void applicationStops() {
        // atomic, so that no note is written after its delivery's end has deleted it
        running.keySet().forEach(delivery -> running.computeIfPresent(delivery, (same, noted) -> {
            if (!noted.stopped() && noted.thread() != Thread.currentThread() && !isExiting(noted.thread())) {
                excuse(noted.message());
            }
            return new Running(noted.message(), noted.turnEnds(), noted.thread(), true);
        }));
    }

    /** Keeps only the crashes before this delivery. */
    private void excuse(MessageKey message) {
        int before = crashes.getOrDefault(message, 0);
        if (before == 0) {
            forget(message);
        } else {
            files.write(message, String.valueOf(before));
        }
    }

    private static boolean isExiting(Thread thread) {
        return Stream.of(thread.getStackTrace()).anyMatch(frame ->
                frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit"));
    }

    /** The message has left its queue. */
    void left(MessageKey message) {
        if (crashes.containsKey(message)) {
            forget(message);
        }
    }

    private void forget(MessageKey message) {
        crashes.remove(message);
        if (crashes.keySet().stream().noneMatch(other -> other.id().equals(message.id()))) {
            suspectIds.remove(message.id());
        }
        files.delete(message);
    }
}
