// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.common.log.LogMessage;

/** What is said of a redrive, whoever runs it. Alerts may watch for these lines. */
public final class RedriveMessage {
    public static final LogMessage BEGINS = of("BSTP0620I", "port %s: %s sends dead letters of queue %s back (%s)");
    public static final LogMessage ENDS = of("BSTP0621I", "port %s: dead letters of queue %s: %s");
    public static final LogMessage FAILED = of("BSTP0622W",
            "port %s: dead letters of queue %s: sending back ended with %s (%s). Every message is on one queue. Fix "
                    + "the cause, and redrive again");
    public static final LogMessage CANCELLED = of("BSTP0623I",
            "port %s: %s has cancelled the sending back of dead letters");
    public static final String UNDER_WAY = "a redrive is under way; cancel it, or wait for its end";

    private RedriveMessage() {
    }

    private static LogMessage of(String id, String pattern) {
        return new LogMessage(System.getLogger("io.github.backstop.dlq"), id, pattern);
    }

    public static String sentBack(int redriven, int matched) {
        return redriven + " of " + matched + " messages were sent back";
    }

    /** Returns what follows the counts. */
    public static String rest(int refused, String lastRefusal, boolean cancelled) {
        return (refused == 0 ? "" : ", " + refused + " refused, the last one by " + lastRefusal)
                + (cancelled ? "; it was cancelled, the others were not moved" : "");
    }
}
