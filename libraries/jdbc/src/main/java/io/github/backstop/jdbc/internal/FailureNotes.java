// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.platform.recovery.DatabaseFault;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;

/** What has failed on each thread, for a port whose bean or server keeps the exception to itself. */
public final class FailureNotes {
    /** Oldest first. Soft, because a stack trace would keep an undeployed application for the life of the thread. */
    private static final ThreadLocal<SoftReference<List<Note>>> NOTES = new ThreadLocal<>();

    private record Note(Account account, DatabaseFault fault, Throwable failure, long nanoTime) { }

    static {
        // before any branch is prepared, because each start comes here
        PortChannel.register();
    }

    private FailureNotes() { }

    /** Notes a failure to connect or to start a branch, and returns it. */
    public static <E extends Exception> E unreachable(Account account, E failure) {
        add(account, DatabaseFault.UNREACHABLE, failure);
        return failure;
    }

    /** Notes the failure of an open connection. A driver's event may have none. */
    public static void connectionLost(Account account, Exception failure) {
        // the first has the reason, and later ones only say that the connection is closed
        if (failure != null && notes().stream()
                .noneMatch(note -> note.fault() == DatabaseFault.CONNECTION_LOST && note.account().equals(account))) {
            add(account, DatabaseFault.CONNECTION_LOST, failure);
        }
    }

    static void refused(Account account, XAException answer) {
        add(account, DatabaseFault.REFUSED, answer);
    }

    /** A pool that has replaced a stale connection has not failed. */
    static void branchStarted(Account account) {
        List<Note> notes = notes();
        if (!notes.isEmpty()) {
            notes.removeIf(note -> note.account().equals(account));
        }
    }

    static Map<String, Throwable> since(long nanoTime) {
        return notes().stream().filter(note -> note.nanoTime() - nanoTime >= 0)
                .collect(Collectors.toMap(note -> note.fault().name(), Note::failure, (earlier, later) -> later));
    }

    private static void add(Account account, DatabaseFault fault, Throwable failure) {
        List<Note> notes = new ArrayList<>(notes());
        notes.removeIf(note -> note.fault() == fault && note.account().equals(account));
        notes.add(new Note(account, fault, failure, System.nanoTime()));
        NOTES.set(new SoftReference<>(notes));
    }

    private static List<Note> notes() {
        SoftReference<List<Note>> kept = NOTES.get();
        List<Note> notes = kept == null ? null : kept.get();
        return notes == null ? List.of() : notes;
    }
}
