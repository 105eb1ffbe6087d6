// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The branches that the server has prepared, and neither committed nor rolled back. Payara abandons them when the
 * commit of a pool without XA fails in the same transaction.
 */
final class UndecidedBranches {
    private static final long OVERDUE_SECONDS = 60;
    private static final Map<BranchId, Prepared> PREPARED = new ConcurrentHashMap<>();

    private record Prepared(BranchId branch, Account account, long nanoTime) { }

    private UndecidedBranches() { }

    static void add(BranchId branch, Account account) {
        PREPARED.put(branch, new Prepared(branch, account, System.nanoTime()));
    }

    static void remove(BranchId branch) {
        PREPARED.remove(branch);
    }

    static Stream<DatabaseBranch> overdueAt(long nanoTime) {
        return PREPARED.values().stream().map(one -> new DatabaseBranch(one.branch().toString(), "UNKNOWN",
                        one.account().database(), one.account().user(),
                        TimeUnit.NANOSECONDS.toSeconds(nanoTime - one.nanoTime()),
                        "the server has prepared it and not decided; restart the server, so that recovery ends it"))
                .filter(branch -> branch.ageSeconds() >= OVERDUE_SECONDS);
    }
}
