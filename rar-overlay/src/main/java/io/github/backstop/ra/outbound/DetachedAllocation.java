// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.common.DaemonThreads;
import jakarta.resource.ResourceException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Hides the caller's transaction from a pool. One that has committed cannot be resumed, and so not be suspended. */
final class DetachedAllocation {

    private DetachedAllocation() { }

    /** An interrupt does not end the wait, because nobody would return the connection. The pool limits it. */
    static Lease from(PoolRules.Allocation pool) throws ResourceException {
        CompletableFuture<Lease> lease = new CompletableFuture<>();
        DaemonThreads.detached("backstop-allocation", () -> {
            try {
                lease.complete(pool.call());
            } catch (Throwable failure) {
                lease.completeExceptionally(failure);
            } finally {
                // IBM's client keeps the thread that has created a session, which may outlive the application
                Thread.currentThread().setContextClassLoader(null);
            }
        }).start();
        try {
            return lease.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ResourceException refused ? refused : new ResourceException(e.getCause());
        }
    }
}
