// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static io.github.backstop.servers.PayaraMicro.SET_NODE_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Payara cuts its node id to 56 characters, which can be more bytes than an Xid has room for. */
@Tag("recovery")
class PayaraLongNodeIdIT {
    private static final String TOO_LONG = "/srv/注文管理/order-service/production/domains/domain1";

    @Test
    void thePortStopsWithTheReasonAndDeliversAfterThePrintedFix() throws Exception {
        try (ClientQueues queues = new ClientQueues("QM1", "DEFINE QLOCAL(IN)")) {
            Site site = Site.prepare(getClass().getSimpleName(), "", queues.port(), List.of());
            new ReaderModule("shop", Map.of("Reader", "listenerPort=IN queueName=IN")).write(site);
            site.write("JDK_JAVA_OPTIONS=-Dfile.encoding=UTF-8\n", "server.env");
            queues.send("IN", List.of("order"));
            String reason;
            try (ServerProcess server = launch(site, SET_NODE_ID + TOO_LONG);
                    ServerPorts ports = ServerPorts.of(server.java())) {
                ServerPort port = ports.port("IN");
                await().untilAsserted(() -> assertThat(port.text("StoppedBy")).isEqualTo("CONFIGURATION"));
                reason = port.text("Reason");
                assertThat(reason).contains("transaction ids are too long", "XA allows 64", "node id in ASCII");
                assertThat(queues.backoutCounts("IN")).containsExactly(0);
                assertThat(server.output()).contains("BSTP0456E").doesNotContain("BSTP0434E", "BSTP1900W", "BSTP0013W");
            }
            Files.move(site.directory().resolve("server.log"), site.directory().resolve("refused.log"));
            try (ServerProcess server = launch(site, reason.substring(reason.indexOf(SET_NODE_ID)))) {
                await().until(() -> queues.depth("IN") == 0);
                assertThat(server.output()).doesNotContain("BSTP0456E", "DEFAULT_NODE_ID");
            }
        }
    }

    private static ServerProcess launch(Site site, String nodeId) throws Exception {
        Path preBoot = site.write(Files.readString(site.guide("micro/loopback.asadmin", "pre.asadmin")) + nodeId + "\n",
                "pre.asadmin");
        Path commands = site.write("""
                create-resource-adapter-config --property hostName=127.0.0.1:port=%d:queueManager=QM1 backstop
                deploy backstop.rar
                deploy shop.jar
                """.formatted(site.mqPort()), "post.asadmin");
        ServerProcess server = PayaraMicro.launch(Path.of(System.getProperty("java.home"), "bin", "java"),
                Site.server("payara-micro.jar"), site, commands, FreePorts.one(),
                "--prebootcommandfile", preBoot.toString());
        PayaraMicro.awaitStart(server);
        return server;
    }
}
