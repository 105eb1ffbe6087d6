// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.testing.FreePorts;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class FailingStopTest {
    /** After a failed deployment, Payara's class loader overflows the stack. */
    @Test
    void theAdapterEndsItsThreadsAndLeavesJmxAlthoughTheServerThrows() throws Exception {
        List<ScheduledExecutorService> timers = new CopyOnWriteArrayList<>();
        BackstopResourceAdapter adapter = new BackstopResourceAdapter(new AdapterTime() {
            @Override
            public PortScheduler on(ScheduledExecutorService executor) {
                timers.add(executor);
                return super.on(executor);
            }
        });
        Set<ObjectName> before = registered();
        try (TestServer server = new TestServer()) {
            adapter.start(server);
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.giveAll(Map.of("queueName", "Q", "initialState", "STOPPED", "hostName", "127.0.0.1",
                    "port", String.valueOf(FreePorts.one())));
            TestBean bean = TestBean.transacted("failing-stop", (message, transaction) -> { });
            adapter.endpointActivation(bean, spec);
            bean.beforeMaking(() -> {
                throw new StackOverflowError();
            });

            assertThatThrownBy(adapter::stop).isInstanceOf(StackOverflowError.class);

            assertThat(timers.get(0).isShutdown()).isTrue();
            assertThat(registered()).as("the completer's among them").isSubsetOf(before);
        }
    }

    private static Set<ObjectName> registered() throws JMException {
        return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName("io.github.backstop:*"), null);
    }
}
