// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * The branches that the server has prepared, and neither committed nor rolled back. Payara abandons them when the
 * commit of a pool without XA fails in the same transaction.
 */
final class UndecidedBranches {
    private static final long OVERDUE_SECONDS = 60;
    private static final Map<BranchId, Prepared> PREPARED = new ConcurrentHashMap<>();

    private record Prepared(BranchId branch, Account account, XAResource resource, Thread thread, long nanoTime) { }

    private UndecidedBranches() { }

    static void add(BranchId branch, Account account, XAResource resource) {
        PREPARED.put(branch, new Prepared(branch, account, resource, Thread.currentThread(), System.nanoTime()));
    }

    static void remove(BranchId branch) {
        PREPARED.remove(branch);
    }

    /** Only this thread's branches, because the connection of any other may be in use. */
    static void rollBack(int format, String transaction) {
        for (Prepared left : PREPARED.values()) {
            BranchId branch = left.branch();
            if (left.thread().equals(Thread.currentThread()) && branch.format() == format
                    && branch.transaction().equals(transaction)) {
                LogMessage.ABANDONED.log(left.account().database(), branch);
                try {
                    left.resource().rollback(branch);
                } catch (XAException handled) {
                    // the branch has ended, or the resource has logged why not and handed it to the completer
                }
            }
        }
    }

    static Stream<DatabaseBranch> overdueAt(long nanoTime) {
        return PREPARED.values().stream().map(one -> new DatabaseBranch(one.branch().toString(), "UNKNOWN",
                        one.account().database(), one.account().user(),
                        TimeUnit.NANOSECONDS.toSeconds(nanoTime - one.nanoTime()),
                        "the server has prepared it and not decided. Restart the server, so that recovery ends it"))
                .filter(branch -> branch.ageSeconds() >= OVERDUE_SECONDS);
    }
}
