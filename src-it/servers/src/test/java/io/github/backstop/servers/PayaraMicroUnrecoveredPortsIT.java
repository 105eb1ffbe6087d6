// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ports that learn their queue or their connection only as they start, on a server that cannot recover. */
@Tag("recovery")
class PayaraMicroUnrecoveredPortsIT {
    private static final String OBJECTS = """
            DEFINE QLOCAL(MOVED)
            DEFINE QLOCAL(IN) BOTHRESH(3) BOQNAME(MOVED)
            DEFINE QMODEL(ONCE) DEFTYPE(PERMDYN) SHARE DEFSOPT(SHARED) BOTHRESH(1) BOQNAME(MOVED)
            DEFINE QMODEL(TWICE) DEFTYPE(PERMDYN) SHARE DEFSOPT(SHARED) BOTHRESH(2) BOQNAME(MOVED)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(ONCE)
            DEFINE TOPIC(SPORT) TOPICSTR('sport') MDURMDL(TWICE)
            """;
    private static final String DURABLE = "destinationType=jakarta.jms.Topic subscriptionDurability=Durable "
            + "subscriptionName=%1$s clientId=%1$s topicName=%1$s listenerPort=%1$s";
    private static final String WRAPPED = "listenerPort=wrapped destination=IN destinationType=jakarta.jms.Queue "
            + "delegateClass=com.ibm.mq.jakarta.connector.ResourceAdapterImpl "
            + "delegateActivationProperties=hostName=127.0.0.1;queueManager=QM1;port=";

    @Test
    void aSubscriptionsThresholdOfOneIsRefusedAndAWrappedPortIsAskedForItsPool() throws Exception {
        try (ClientQueues queues = new ClientQueues("QM1", OBJECTS)) {
            Site site = Site.prepare(getClass().getSimpleName(), "", queues.port(), List.of());
            ChaosStandIn.addClasses(site.directory().resolve("backstop.rar"));
            new ReaderModule("shop", Map.of("News", DURABLE.formatted("news"), "Sport", DURABLE.formatted("sport"),
                    "Wrapped", WRAPPED + queues.port())).write(site);
            try (ServerProcess server = launch(site); ServerPorts ports = ServerPorts.of(server.java())) {
                await().until(() -> ports.port("sport").state().equals("STARTED"));
                queues.publish("sport", "goal");
                queues.send("IN", List.of("order"));
                await().until(() -> ports.port("sport").number("Committed") == 1
                        && ports.port("wrapped").number("Committed") == 1);

                ServerPort news = ports.port("news");
                await().until(() -> news.state().equals("STARTED") || news.text("StoppedBy").equals("CONFIGURATION"));
                assertThat(news.text("Reason")).contains("threshold of 1");
                assertThat(ports.fixes("wrapped")).anyMatch(fix -> fix.contains("recovery-QM1"));
            }
        }
    }

    private static ServerProcess launch(Site site) throws Exception {
        Path commands = site.write("""
                create-resource-adapter-config --property hostName=127.0.0.1:port=%d:queueManager=QM1 backstop
                deploy backstop.rar
                deploy shop.jar
                """.formatted(site.mqPort()), "post.asadmin");
        ServerProcess server = PayaraMicro.launch(site, commands);
        PayaraMicro.awaitStart(server);
        return server;
    }
}
