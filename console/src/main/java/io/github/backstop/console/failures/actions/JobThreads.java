// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** How jobs run and wait. The fault simulation does both in virtual time. */
interface JobThreads extends Executor {

    /** Runs the task now, and again after each pause. One that hangs does not hold up a second. */
    void repeat(Runnable task, Duration pause);

    void stopRepeating();

    /** Returns whether the event has come in time. */
    boolean await(Future<?> event, Duration timeout);

    /** As {@link System#nanoTime}, which goes on while the process is frozen, and ignores a change of the clock. */
    long nanos();
}
