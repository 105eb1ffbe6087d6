// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

/** A poll found that the port's backout queue does not exist. That is an answer, and no failure of the poll. */
public final class MissingQueueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MissingQueueException(String queue, String queueManager) {
        super("backout queue " + queue + " does not exist on " + queueManager + "; DEFINE QLOCAL('" + queue
                + "'), or correct its name");
    }
}
