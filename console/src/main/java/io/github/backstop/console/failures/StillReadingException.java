// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.ports.PortRefusedException;

/** A request has done nothing, because it could not wait for the queues to be read. Its repetition waits on. */
public final class StillReadingException extends PortRefusedException {
    private static final long serialVersionUID = 1L;

    public StillReadingException() {
        super("The queues are still being read. Try again shortly.");
    }
}
