// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.platform.recovery.PartialCommits;
import java.util.Map;

/** The metrics of transactions that may have committed only in part. */
final class PartialCommitMetrics {
    private PartialCommitMetrics() { }

    static void write(OpenMetrics metrics, PartialCommits counts) {
        metrics.counter("backstop_partial_commits", "Log lines which say that a message and its rows may have parted.");
        for (String logId : PartialCommits.LOG_IDS) {
            metrics.sample(Map.of("log_id", logId), counts.total(logId));
        }
        metrics.gauge("backstop_last_partial_commit_timestamp_seconds", "seconds", "When the last was logged.");
        for (String logId : PartialCommits.LOG_IDS) {
            counts.last(logId).ifPresent(time -> metrics.sample(Map.of("log_id", logId), time.getEpochSecond()));
        }
    }
}
