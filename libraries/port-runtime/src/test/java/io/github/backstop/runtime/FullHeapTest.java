// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A bean that fills the heap makes any thread fail. What that thread was doing for a port must still be done. */
class FullHeapTest {
    private final AtomicBoolean full = new AtomicBoolean(true);
    private final List<String> done = new ArrayList<>();

    private void allocate() {
        if (full.getAndSet(false)) {
            throw new OutOfMemoryError();
        }
    }

    @Test
    void aTimersTaskRunsAgain() throws InterruptedException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        PortScheduler.of(timer).schedule(Duration.ZERO, () -> {
            allocate();
            done.add("reconnect");
        });
        timer.shutdown();

        assertThat(timer.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(done).containsExactly("reconnect");
    }

    @Test
    void aStepThatGotNoThreadRunsAtTheNextCall() {
        SerialWork work = new SerialWork("orders", task -> {
            allocate();
            task.run();
        });
        work.add(() -> done.add("stop"));

        assertThatThrownBy(work::run).isInstanceOf(OutOfMemoryError.class);
        work.run();

        assertThat(done).containsExactly("stop");
    }
}
