// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.standard.SlowSingleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PayaraSpecificationsIT extends SpecificationsContract {
    private static final String COMMANDS = """
            create-system-properties backstop.recovery.acceptLoss=true
            create-resource-adapter-config --property hostName=127.0.0.1:port=%d:stateDirectory=%s backstop
            deploy backstop.rar
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            plain
            create-connector-resource --poolname plain jms/plain
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --property clientId=shop shop
            create-connector-resource --poolname shop jms/shop
            create-admin-object --raname backstop --restype jakarta.jms.Queue --property baseQueueName=SENT jms/orders
            create-admin-object --raname backstop --restype jakarta.jms.Topic --property baseTopicName=prices jms/prices
            deploy queues.jar
            deploy selectors.jar
            deploy named.jar
            deploy standard.war
            """;
    private static final ReaderModule EARLY = new ReaderModule("early", Map.of(
            "Patient", "listenerPort=PATIENT queueName=PATIENT",
            "Impatient", "listenerPort=IMPATIENT queueName=IMPATIENT startupWait=1",
            "Replier", "listenerPort=REPLIER queueName=QUESTIONS startupWait=0",
            "Joiner", "listenerPort=SHARED queueName=SHARED messageSelector=JMSPriority=4"));

    private final Payara payara = new Payara();

    @Override
    int install(Path stateDirectory) throws IOException {
        Stream.of("PATIENT", "IMPATIENT", "QUESTIONS", "ANSWERS", "OUTCOME").forEach(this::define);
        Path singleton = new Archive().classes("", SlowSingleton.class).write(site.directory().resolve("late.jar"));
        new Archive().file("", EARLY.write(site)).file("", singleton).text("META-INF/application.xml", """
                <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
                  <initialize-in-order>true</initialize-in-order>
                  <module><ejb>early.jar</ejb></module><module><ejb>late.jar</ejb></module>
                </application>""").write(site.directory().resolve("slow.ear"));
        server = payara.launch(site);
        run(COMMANDS.formatted(site.mqPort(), stateDirectory));
        return payara.httpPort();
    }

    private void run(String commands) {
        payara.configure(site, site.write(commands + "\n", "commands.asadmin"));
    }

    @Test
    void aStopSavedUnderTheNameOfTheClassStopsBothPortsUntilEachIsStarted() {
        assertBothInheritTheStopOnce(() -> run("deploy --force=true queues.jar"));
    }

    /** The last test, because it restarts the adapter. */
    @Test
    @Order(Integer.MAX_VALUE)
    void deliveriesWaitForStartupSingletonsButNotAfterARestartOfTheAdapter() {
        Stream.of("PATIENT", "SHARED").forEach(queue -> send(queue, "good", 4));

        assertThat(deployUntilTheSingleton("fail")).failsWithin(Duration.ofMinutes(5))
                .withThrowableOfType(ExecutionException.class);
        assertNothingWasGot();

        deployUntilTheSingleton("succeed").join();
        Stream.of("PATIENT", "SHARED").forEach(this::awaitEmpty);

        run("set resources.resource-adapter-config.backstop.property.queueWatchInterval=61");
        server.awaitOutput("BSTP0107I port PATIENT");
        send("PATIENT", "good", 4);
        awaitEmpty("PATIENT");
        assertThat(server.output()).contains("BSTP5153W port IMPATIENT").doesNotContain("BSTP5153W port PATIENT");
    }

    private CompletableFuture<Void> deployUntilTheSingleton(String outcome) {
        CompletableFuture<Void> deployment = CompletableFuture.runAsync(() -> run("deploy --name slow:1 slow.ear"));
        try {
            await("the singleton has its bean's reply").until(() -> queueManager.queue("OUTCOME").openInputCount() > 0);
            send("IMPATIENT", "good", 4);
            awaitEmpty("IMPATIENT");
            assertNothingWasGot();
            awaitText(ports.port("PATIENT"), "Reason", "@Startup");
            awaitText(ports.port("PATIENT"), "Condition", "STARTING");
            awaitText(ports.port("SHARED"), "Problem", "@Startup");
        } finally {
            send("OUTCOME", outcome, 4);
        }
        return deployment;
    }

    private void assertNothingWasGot() {
        Stream.of("PATIENT", "SHARED").forEach(queue -> assertThat(queueManager.queue(queue).browse()).as(queue)
                .singleElement().matches(message -> message.descriptor().backoutCount() == 0));
    }
}
