// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.standard.SlowSingleton;
import io.github.backstop.testing.FreePorts;
import jakarta.jms.JMSContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Payara 7, which as Micro deploys an application while it boots. */
@Tag("applications")
class MicroStartupIT {
    private static final String COMMANDS = """
            create-resource-adapter-config --property hostName=127.0.0.1:port=%d backstop
            deploy backstop.rar
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory cf
            create-connector-resource --poolname cf jms/plain
            deploy shop.jar
            """;

    @Test
    void aWaitingMessageIsDeliveredOnlyAfterTheSingletonHasStarted() throws Exception {
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start();
                JMSContext client = SpecificationsContract.connect(queueManager)) {
            Stream.of("ORDERS", "QUESTIONS", "ANSWERS", "OUTCOME")
                    .forEach(queue -> queueManager.mqsc("DEFINE QLOCAL(" + queue + ")"));
            client.createProducer().send(client.createQueue("ORDERS"), "good");
            Site site = Site.prepare("MicroStartupIT", System.getProperty("servers.client"), queueManager.port(),
                    List.of());
            new ReaderModule("shop", Map.of("Orders", "listenerPort=ORDERS queueName=ORDERS",
                    "Replier", "queueName=QUESTIONS startupWait=0")).write(site, SlowSingleton.class);

            try (ServerProcess server = PayaraMicro.launch(Payara7.java(), Payara7.jar(), site,
                    site.write(COMMANDS.formatted(site.mqPort()), "commands.asadmin"), FreePorts.one())) {
                server.awaitOutput("port ORDERS");
                await().until(() -> queueManager.queue("OUTCOME").openInputCount() > 0);
                int earlyReaders = queueManager.queue("ORDERS").openInputCount();
                client.createProducer().send(client.createQueue("OUTCOME"), "succeed");

                await().until(() -> queueManager.queue("ORDERS").browse().isEmpty());
                assertThat(earlyReaders).isZero();
                assertThat(server.output()).contains("BSTP5152I port ORDERS").doesNotContain("BSTP2100W", "BSTP5153W");
            }
        }
    }
}
