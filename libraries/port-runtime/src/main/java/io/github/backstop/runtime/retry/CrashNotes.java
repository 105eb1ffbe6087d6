// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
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
    /** Older notes are deleted, because another server will have dealt with their messages. */
    private static final Duration KEPT = Duration.ofDays(7);
    private static final int MAX_PUT_BACK = 1000;
    private static final int LARGEST_FILE = 4096;

    /** What is to happen to a message that is about to reach the bean. */
    public enum Decision { DELIVER, WAIT, MOVE }

    /** Receives errors in reading or writing a file. Deliveries continue without the file. */
    public interface Trouble {
        void with(Path file, IOException cause);
    }

    /** @param stopped whether its application has begun to stop */
    private record Running(MessageKey message, long turnEnds, Thread thread, boolean stopped) { }

    private final Optional<Path> directory;
    private final AtomicLong turn;
    private final LongSupplier millis;
    private final Trouble trouble;
    private final Map<MessageKey, Integer> crashes = new ConcurrentHashMap<>();
    private final Set<String> suspectIds = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Map<Object, Running> running = new ConcurrentHashMap<>();

    /** @param turn a lease that the ports of a JVM share: the time at which it expires, or Long.MIN_VALUE if free */
    public CrashNotes(Optional<Path> directory, AtomicLong turn, LongSupplier millis, Trouble trouble) {
        this.directory = directory;
        this.turn = turn;
        this.millis = millis;
        this.trouble = trouble;
        directory.ifPresent(this::load);
    }

    private void load(Path from) {
        try (Stream<Path> files = Files.list(from)) {
            files.filter(file -> file.toString().endsWith(SUFFIX)).forEach(this::read);
        } catch (NoSuchFileException neverWritten) {
            // the usual case
        } catch (IOException e) {
            trouble.with(from, e);
        }
    }

    private void read(Path file) {
        try {
            List<String> lines = Files.size(file) > LARGEST_FILE ? List.of()
                    : Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            boolean old = Files.getLastModifiedTime(file).toInstant().plus(KEPT).isBefore(Instant.now());
            // A power failure can cut a file short. Its message then gets more tries, which is the safe side.
            if (old || lines.size() < 4 || !lines.get(0).equals("1") || !lines.get(1).matches("\\d{1,9}")) {
                Files.delete(file);
                return;
            }
            crashes.put(new MessageKey(lines.get(2), new Fingerprint(lines.get(3))), Integer.valueOf(lines.get(1)));
            suspectIds.add(lines.get(2));
        } catch (IOException e) {
            trouble.with(file, e);
        }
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
        directory.ifPresent(in -> write(in, message, before + 1));
        return Decision.DELIVER;
    }

    private void write(Path in, MessageKey message, int count) {
        try {
            // Not forced to disk: the operating system outlives the JVM.
            Files.createDirectories(in);
            Files.write(file(in, message), List.of("1", String.valueOf(count), message.id(),
                    message.fingerprint().text()), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            trouble.with(in, e);
        }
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
            directory.ifPresent(in -> write(in, message, before));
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
        try {
            if (directory.isPresent()) {
                Files.deleteIfExists(file(directory.get(), message));
            }
        } catch (IOException e) {
            trouble.with(directory.get(), e);
        }
    }

    private static Path file(Path in, MessageKey message) {
        try {
            return in.resolve(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest(message.text().getBytes(StandardCharsets.UTF_8)), 0, 16) + SUFFIX);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
