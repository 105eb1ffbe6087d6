// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.queues.Action;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import javax.management.MBeanServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reading the queues takes longer than a request waits, as it can through another server. */
@Tag("console")
class SlowQueuesTest extends Incident {
    @Test
    void aRefusedSelectionSucceedsWhenRepeatedAlthoughEveryPassIsTooSlow() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 3, i -> Sender.text("order " + i));
        Semaphore passes = new Semaphore(0);
        MBeanServer slow = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (method.getName().equals("invoke") && arguments[1].equals("open")) {
                        passes.acquire();
                    }
                    return method.invoke(MBEANS, arguments);
                });
        JobRequest all = request(Action.MOVE, EVERYTHING, "OTHER");

        try (FailureServices console = new FailureServices(slow, journal, directory, Instant::now)) {
            assertThatThrownBy(() -> console.jobs().plan(all, OPERATOR)).hasMessageContaining("still being read");
            passes.release();

            assertThat(console.jobs().plan(all, OPERATOR).count()).isEqualTo(3);
        } finally {
            passes.release(Short.MAX_VALUE);
        }
    }
}
