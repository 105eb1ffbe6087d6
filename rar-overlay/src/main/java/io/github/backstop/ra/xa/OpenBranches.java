// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The running and prepared branches of a session or connection, and the actions that wait for their end. */
final class OpenBranches {
    // guarded by this
    private final Set<BranchId> branches = new HashSet<>();
    private final List<Runnable> waiting = new ArrayList<>();

    synchronized boolean add(BranchId branch) {
        return branches.add(branch);
    }

    synchronized boolean contains(BranchId branch) {
        return branches.contains(branch);
    }

    synchronized boolean isEmpty() {
        return branches.isEmpty();
    }

    void remove(BranchId branch) {
        List<Runnable> due;
        synchronized (this) {
            branches.remove(branch);
            if (!branches.isEmpty() || waiting.isEmpty()) {
                return;
            }
            due = List.copyOf(waiting);
            waiting.clear();
        }
        for (Runnable action : due) {
            try {
                action.run();
            } catch (RuntimeException e) { // the transaction manager would take it for a failed commit
                XaMessage.CLEANUP_FAILED.log(e);
            }
        }
    }

    void whenEmpty(Runnable action) {
        synchronized (this) {
            if (!branches.isEmpty()) {
                waiting.add(action);
                return;
            }
        }
        action.run();
    }
}
