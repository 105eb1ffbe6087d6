// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/** The state of a bulk job or a search. */
public enum JobState {
    RUNNING, DONE, CANCELLED,
    /** The job stopped itself, because resent messages failed again. */
    STOPPED,
    /** A queue or the connection failed. No message is lost or duplicated. */
    FAILED,
    /** The job's server has stopped or lost the journal, and no other one has taken over. */
    INTERRUPTED
}
