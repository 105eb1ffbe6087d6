// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.fleet.journal.JournalStatus;
import java.util.Map;

/** Whether the failure journal keeps up. */
final class JournalMetrics {

    private JournalMetrics() { }

    static void write(OpenMetrics metrics, JournalStatus journal) {
        metrics.counter("backstop_journal_dropped_entries", "Journal entries lost since the server started.");
        metrics.sample(Map.of(), journal.dropped());
        metrics.gauge("backstop_journal_waiting_entries", "", "Journal entries that are not written yet.");
        metrics.sample(Map.of(), journal.waiting());
        if (journal.recording()) {
            metrics.gauge("backstop_journal_available", "", "1 if the journal's database accepts entries.");
            metrics.sample(Map.of(), journal.available() ? 1 : 0);
        }
    }
}
