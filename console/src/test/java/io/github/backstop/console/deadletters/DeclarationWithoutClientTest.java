// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import io.github.backstop.fleet.ports.PortBean;
import java.net.URL;
import java.net.URLClassLoader;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

/** The console contains the dead-letter handler's jar without IBM's client, which the tests' class path has. */
class DeclarationWithoutClientTest {

    @Test
    void theDeadLettersAnswersAreReadWithThatJarAlone() throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        new FakeDeadLetters().in(jmx, "orders");
        URL[] jar = {DeadLetterQueueMXBean.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader console = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())) {
            Class<?> type = console.loadClass(DeadLetterQueueMXBean.class.getName());
            Object letters = new PortBean<>("DeadLetterQueue", type).proxy(jmx, "orders");

            assertThat((Object[]) type.getMethod("browse", String.class, int.class).invoke(letters, "", 1))
                    .extracting("destination").containsExactly("ORDERS");
            assertThat(type.getMethod("getRedrive").invoke(letters)).hasFieldOrPropertyWithValue("state", "RUNNING");
        }
    }
}
