// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger.Level;

/** A redrive that runs as a job logs what the adapter logs of its own, because alerts may watch for these lines. */
public enum RedriveMessage {
    BEGINS("BSTP0620I", "port %s: %s sends dead letters of queue %s back (%s)"),
    ENDS("BSTP0621I", "port %s: dead letters of queue %s: %s"),
    FAILED("BSTP0622W", "port %s: dead letters of queue %s: sending back ended with %s; %s; every message is on one "
            + "queue"),
    CANCELLED("BSTP0623I", "port %s: %s has cancelled the sending back of dead letters");

    private static final System.Logger LOG = System.getLogger("io.github.backstop.dlq");

    private final String id;
    private final String pattern;

    RedriveMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    public void log(Object... facts) {
        LOG.log(this == FAILED ? Level.WARNING : Level.INFO,
                () -> id + ' ' + SafeText.line(String.format(pattern, facts)));
    }

    public static void logEnd(String port, String queue, JobStatus job) {
        String result = job.done() + " of " + job.total() + " messages were sent back"
                + (job.refused() == 0 ? "" : ", " + job.refused() + " refused");
        if (job.state() == JobState.FAILED) {
            FAILED.log(port, queue, job.note(), result);
        } else {
            ENDS.log(port, queue, result
                    + (job.state() == JobState.CANCELLED ? "; it was cancelled, the others are where they were" : ""));
        }
    }
}
