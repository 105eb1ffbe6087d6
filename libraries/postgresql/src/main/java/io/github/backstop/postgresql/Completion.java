// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.postgresql.core.BaseConnection;
import org.postgresql.xa.PGXAConnection;

/** The work of carrying out one decision, over as many attempts as it takes. */
final class Completion {
    private static final long WAIT_SECONDS = 3;

    private final Decision decision;
    private final DecisionFiles files;
    private final Backend backend;
    private final long since = System.nanoTime();
    private final CountDownLatch finishedOrFailed = new CountDownLatch(1);
    private volatile boolean finished;

    Completion(Decision decision, DecisionFiles files, Backend backend) {
        this.decision = decision;
        this.files = files;
        this.backend = backend;
    }

    Decision decision() {
        return decision;
    }

    boolean isFinished() {
        return finished;
    }

    /** Waits briefly, and not at all once the database is known to be down. Returns whether the branch is finished. */
    boolean await() {
        try {
            return finishedOrFailed.await(WAIT_SECONDS, TimeUnit.SECONDS) && finished;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return finished;
        }
    }

    void attempt(Connection connection) throws SQLException, XAException {
        // first, because an absent branch proves nothing while its process can still prepare it
        boolean backendEnded = backend.end(connection, Duration.ofNanos(System.nanoTime() - since));
        XAResource resource = new PGXAConnection(connection.unwrap(BaseConnection.class));
        try {
            if (decision.outcome() == Outcome.COMMIT) {
                resource.commit(decision.branch(), false);
            } else {
                resource.rollback(decision.branch());
            }
            finish("");
        } catch (XAException e) {
            if (!SqlStates.isAbsent(e)) {
                throw e;
            }
            if (backendEnded) {
                finish("; the database had already ended it");
            }
        }
    }

    void failed() {
        finishedOrFailed.countDown();
    }

    private void finish(String remark) {
        files.delete(decision);
        LogMessage.COMPLETED.log(decision.database(), decision.outcome(), decision.branch(), remark);
        finished = true;
        finishedOrFailed.countDown();
    }
}
