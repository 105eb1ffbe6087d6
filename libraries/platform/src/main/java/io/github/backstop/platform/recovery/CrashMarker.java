// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.DurableFiles;
import io.github.backstop.platform.PayaraResync;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A file that says that one resource may hold prepared branches of this server. It is written before the first prepare
 * and deleted at an orderly stop, so one that exists at the start tells of a crash. That one stays until the crash has
 * been recovered, however often the server stops meanwhile. Each copy of the adapter has its own object for the file,
 * and the last one deletes it. See docs/design/transactions.md. Thread-safe.
 */
public final class CrashMarker {
    public static final String OF_QUEUE_MANAGER = ".active";
    public static final String OF_DATABASE = ".database";
    /** Up to 0.6.0 a queue manager's marker lacked this line, and stood for the databases too. */
    public static final String STANDS_ALONE = "format=2";
    private static final int LARGEST = 1 << 20;

    private final Path file;
    private final MarkerUsers users;
    private final BooleanSupplier recoveryDied;

    // guarded by this
    private final Set<String> written = new HashSet<>();
    private final Set<Record> undecided = new HashSet<>();
    private final Set<Thread> recoveries = new HashSet<>();
    private boolean crashed;
    private boolean joined;

    /**
     * @param existed whether this copy found the file when it started
     * @param jvm     the system properties
     */
    public CrashMarker(Path file, boolean existed, Properties jvm) {
        this(file, existed, jvm, PayaraResync::hasDied);
    }

    CrashMarker(Path file, boolean existed, Properties jvm, BooleanSupplier recoveryDied) {
        this.file = file;
        this.recoveryDied = recoveryDied;
        users = new MarkerUsers(file, jvm);
        crashed = existed && !users.isNoCrash();
    }

    /** Returns whether any copy in this JVM has created the file, or has recovered the crash that left it. */
    public static boolean isOfThisRun(Path file, Properties jvm) {
        return new MarkerUsers(file, jvm).isNoCrash();
    }

    public Path file() {
        return file;
    }

    /** Returns no lines for a marker that cannot be read. Its name still counts. */
    public static List<String> lines(Path file) {
        try (InputStream in = Files.isRegularFile(file) ? new FileInputStream(file.toFile())
                : InputStream.nullInputStream()) {
            return new String(in.readNBytes(LARGEST), StandardCharsets.US_ASCII).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns whether a crash is still to be recovered. An operator gives the resource up by deleting the file. */
    public synchronized boolean awaitsRecovery() {
        if (crashed && (Files.notExists(file) || users.isNoCrash())) {
            recovered();
        } else if (crashed && !recoveries.isEmpty() && recoveries.stream().noneMatch(thread -> thread.isAlive())) {
            recoveries.clear();
            // If it died at another resource, it has ended no branch here, and the next start must wait again.
            if (!recoveryDied.getAsBoolean()) {
                recovered();
            }
        }
        return crashed;
    }

    /**
     * Notes that the calling thread has scanned for Payara's recovery, which is over when that thread has ended.
     * Nothing else tells: a listed branch may be another server's, and a server with a time limit closes recovery's
     * connections and admits transactions, finished or not.
     */
    public synchronized void scanned() {
        if (crashed) {
            recoveries.add(Thread.currentThread());
        }
    }

    /** From now on, an orderly stop deletes the file like this run's own. */
    public synchronized void recovered() {
        crashed = false;
        written.clear();
        join();
        users.noteNoCrash();
        recoveries.clear();
    }

    private void join() {
        if (!joined) {
            joined = true;
            users.join();
        }
    }

    /** Keeps the file until the branch is {@link #settled}. */
    public synchronized void keepFor(Record branch) {
        join();
        undecided.add(branch);
    }

    /** Notes that the branch's outcome is done or saved. */
    public synchronized void settled(Record branch) {
        undecided.remove(branch);
    }

    /** Returns when the file is on disk with this line. Only the first call for a line touches the disk. */
    public synchronized void write(String line) throws IOException {
        // an operator may have deleted a crash's file since this run wrote to it
        awaitsRecovery();
        if (!written.contains(line)) {
            join();
            if (!crashed) {
                users.noteNoCrash();
            }
            if (!lines(file).contains(line)) {
                append(line);
            }
            written.add(line);
        }
    }

    private void append(String line) throws IOException {
        DurableFiles.createDirectories(file.toAbsolutePath().getParent());
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        // not a channel: that would fail on a thread that the server has interrupted
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            // the line feed comes first, in case a crash cut the line before
            out.write(('\n' + line).getBytes(StandardCharsets.US_ASCII));
            out.getFD().sync();
        }
        DurableFiles.syncParent(file);
    }

    /** For an orderly stop. A copy with an undecided branch stays a user, so that no other deletes the file. */
    public synchronized void deleteUnlessNeeded() throws IOException {
        if (!isNeeded() && joined) {
            joined = false;
            written.clear();
            users.leaveAndDeleteIfLast(file);
        } else if (joined && undecided.isEmpty()) {
            // the copy that sees the crash recovered will delete it
            joined = false;
            written.clear();
            users.leave();
        }
    }

    private boolean isNeeded() {
        return awaitsRecovery() || !undecided.isEmpty();
    }
}
