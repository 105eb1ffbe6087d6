// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.platform.recovery.PartialCommits.Tally;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** Words the report of a server's partial commits. */
final class PartialCommitText {
    private PartialCommitText() {
    }

    static Trouble of(String server, List<Tally> tallies) {
        List<String> logIds = tallies.stream().map(Tally::logId).toList();
        String text = "Server " + server + ": a transaction may have committed only in part. A message may be gone "
                + "without its database rows, or may be processed twice. Backstop cannot repair this, and stops no "
                + "port for it. The application's team must compare its data with the messages, starting from that "
                + "server's log: " + tallies.stream().map(PartialCommitText::lines).collect(Collectors.joining(", "))
                + ".";
        if (logIds.contains(PartialCommits.FAILED_TRANSACTION)) {
            text += " Do not restart that server until the database's administrator has looked for a prepared "
                    + "transaction.";
        }
        return new Trouble(new Trouble.Key(Trouble.Kind.PARTIAL_COMMIT, server), true, "",
                text + " No all-clear will follow.", String.join(", ", logIds), 0);
    }

    private static String lines(Tally tally) {
        String howOften = tally.count() == 1 ? " at " : " " + tally.count() + " times since ";
        return tally.logId() + howOften + tally.first().truncatedTo(ChronoUnit.SECONDS);
    }
}
