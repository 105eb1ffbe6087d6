// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Idle ports ask a wrapped adapter's broker on Payara's threads, which inherit the context of their creator. */
@Tag("providers")
class PayaraIdleBrokerIT {
    /** Below its minimum, the pool creates a thread for each task. Otherwise it does so only when none is idle. */
    private static final String ADAPTER = """
            set configs.config.server-config.thread-pools.thread-pool.thread-pool-1.min-thread-pool-size=200
            deploy backstop.rar
            """;

    @Test
    void aHealthyBrokerIsReachableThroughAFactoryThatTheBeansAlsoInject() throws IOException {
        try (ActiveMq broker = new ActiveMq(); ServerProcess server = launch(broker)) {
            PayaraMicro.awaitStart(server);
            assertThat(server.output()).doesNotContain("ReporterFAILURE");
            int before = broker.pings();
            await().until(() -> broker.pings() >= before + 2 || server.output().contains("BSTP0366W"));

            assertThat(server.output().lines().filter(line -> line.matches(".*(BSTP0366W|ClassCastException).*")))
                    .isEmpty();
        }
    }

    private static ServerProcess launch(ActiveMq broker) throws IOException {
        Site site = Site.prepare("PayaraIdleBrokerIT", System.getProperty("servers.client"), FreePorts.one(),
                List.of(broker));
        InjectingBeans.write(broker, site.directory().resolve("idle.jar"));
        Path commands = site.guide("payara/activemq.asadmin", "idle.asadmin", "activemq-beans.jar", "idle.jar");
        return PayaraMicro.launch(site, Files.writeString(commands, ADAPTER + Files.readString(commands)));
    }
}
