// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/** The redrives that a console runs as jobs. A port's DeadLetterQueue MXBean shows and cancels them through this. */
public interface RedriveJobsMXBean {
    /** The start of its name. The value is the console's {@link System#nanoTime} at its start. */
    String NAME = "io.github.backstop:type=RedriveJobs,since=";

    /**
     * How far a job has come.
     *
     * @param state RUNNING, DONE, CANCELLED or FAILED
     * @param began in milliseconds since the epoch
     */
    record Progress(String state, int seen, int matched, int redriven, int refused, String lastRefusal, long began) {
    }

    /** Returns the port's running or latest job on any server, or null. It may wait for the database. */
    Progress last(String port);

    /** Returns whether this server runs a job of the port, or is about to. It answers from memory. */
    boolean runsHere(String port);

    /** Returns false if the port has no job to cancel. */
    boolean cancel(String port, String operator);
}
