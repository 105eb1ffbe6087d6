// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.RedriveMessage;
import java.util.ArrayList;
import java.util.List;

/** Leaves what the port's own redrive would in the log and in the port's events. Only the job's thread uses it. */
final class RedriveReport {
    /** The port keeps few events, so one stands for many messages. */
    private static final int IDS_PER_EVENT = 100;

    private final DeadLetters letters;
    private final String operator;
    private final List<JobItem> unreported = new ArrayList<>();

    RedriveReport(DeadLetters letters, String operator) {
        this.letters = letters;
        this.operator = operator;
    }

    void redriven(JobItem item) {
        unreported.add(item);
        if (unreported.size() == IDS_PER_EVENT) {
            flush();
        }
    }

    void flush() {
        if (unreported.isEmpty()) {
            return;
        }
        try {
            letters.noteRedriven(unreported.get(0).actor(), unreported.get(0).source(),
                    unreported.stream().map(JobItem::messageId).toList(), operator);
        } catch (PortRefusedException | NoSuchPortException gone) {
            // Its events went with it. The audit has the ids.
        }
        unreported.clear();
    }

    static void logEnd(String port, String queue, JobPosition end) {
        String result = RedriveMessage.sentBack(end.done(), end.next())
                + RedriveMessage.rest(end.refused(), end.lastRefusal(), end.state() == JobState.CANCELLED);
        if (end.state() == JobState.FAILED) {
            RedriveMessage.FAILED.log(port, queue, end.note(), result);
        } else {
            RedriveMessage.ENDS.log(port, queue, result);
        }
    }
}
