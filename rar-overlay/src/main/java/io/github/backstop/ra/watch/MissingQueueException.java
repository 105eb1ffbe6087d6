// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.status.Fault;

/** A poll found that the port's backout queue does not exist. That is an answer, and no failure of the poll. */
public final class MissingQueueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Fault fault;

    public MissingQueueException(String queue, String queueManager) {
        this(new Fault("backout queue " + queue + " does not exist on " + queueManager,
                Remedy.run("DEFINE QLOCAL('" + queue + "')").and(", ", "or correct its name")));
    }

    private MissingQueueException(Fault fault) {
        super(fault.text());
        this.fault = fault;
    }

    Fault fault() {
        return fault;
    }
}
