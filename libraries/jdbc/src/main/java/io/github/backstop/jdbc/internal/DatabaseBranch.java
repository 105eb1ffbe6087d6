// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.common.log.SafeText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A transaction branch whose outcome its database has not confirmed.
 *
 * @param xid         format id, global transaction id and branch qualifier; or the path of an unreadable file
 * @param outcome     COMMIT or ROLLBACK; UNKNOWN if the server has not decided, and for an unreadable directory
 * @param database    its name; empty for an unreadable file
 * @param user        who did the work
 * @param ageSeconds  since the first failure
 * @param lastFailure why the latest attempt failed, or why there is none
 */
public record DatabaseBranch(String xid, String outcome, String database, String user, long ageSeconds,
                             String lastFailure) {
    static DatabaseBranch of(Decision decision, Instant since, String lastFailure) {
        return new DatabaseBranch(decision.branch().toString(), decision.outcome().name(),
                decision.account().database(), decision.account().user(), age(since), SafeText.line(lastFailure));
    }

    static DatabaseBranch unreadable(Path path, String outcome, Exception cause) {
        return new DatabaseBranch(path.toString(), outcome, "", "", age(DecisionFiles.savedAt(path)),
                SafeText.line("it cannot be read: " + cause + ". Repair it, or finish its branch and delete it"));
    }

    private static long age(Instant since) {
        return Math.max(0, Duration.between(since, Instant.now()).toSeconds());
    }
}
