// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkAdapter;
import jakarta.resource.spi.work.WorkEvent;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Either runs or is rejected, once: a server may report a rejection twice, and still run the work afterwards. */
final class ScheduledWork extends WorkAdapter implements Work {

    private final Runnable task;
    private final Consumer<Throwable> rejected;
    private final AtomicBoolean settled = new AtomicBoolean();

    ScheduledWork(Runnable task, Consumer<Throwable> rejected) {
        this.task = task;
        this.rejected = rejected;
    }

    @Override
    public void run() {
        if (settled.compareAndSet(false, true)) {
            task.run();
        }
    }

    @Override
    public void workRejected(WorkEvent event) {
        reject(event.getException());
    }

    void reject(Throwable cause) {
        if (settled.compareAndSet(false, true)) {
            rejected.accept(cause);
        }
    }

    /** Deliveries end by themselves, and finders when the port closes. */
    @Override
    public void release() { }
}
