// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.standard.StandardServlet;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Jakarta specifications promise an application that knows nothing of Backstop. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("applications")
abstract class SpecificationsContract {
    static final ReaderModule QUEUES = new ReaderModule("queues", Map.of(
            "Orders", "queueName=ORDERS stateRetention=ALL", "Refunds", "queueName=REFUNDS stateRetention=ALL"));
    static final ReaderModule SELECTORS = new ReaderModule("selectors", Map.of(
            "Low", "queueName=MIXED messageSelector=JMSPriority=1",
            "High", "queueName=MIXED messageSelector=JMSPriority=9"));
    static final ReaderModule NAMED = new ReaderModule("named", Map.of("Unnamed", "queueName=UNNAMED",
            "First", "listenerPort=SHARED queueName=SHARED messageSelector=JMSPriority=1",
            "Second", "listenerPort=SHARED queueName=SHARED messageSelector=JMSPriority=2",
            "Audit", "listenerPort=AUDIT connectionFactoryLookup=jms/shop topicName=audit"
                    + " destinationType=jakarta.jms.Topic subscriptionDurability=Durable subscriptionName=audit"));
    static final List<ReaderModule> MODULES = List.of(QUEUES, SELECTORS, NAMED);

    EmbeddedQueueManager queueManager;
    Site site;
    ServerProcess server;
    ServerPorts ports;
    private JMSContext client;
    private int httpPort;

    /** Starts {@link #server} with the modules and standard.war, and returns its HTTP port. */
    abstract int install(Path stateDirectory) throws Exception;

    ServerPort portOf(ReaderModule module, String bean) {
        return ports.port(module.portOfClass() + (module.equals(NAMED) ? "" : "::" + bean));
    }

    @BeforeAll
    void start() throws Exception {
        queueManager = EmbeddedQueueManager.named("QM1").start();
        Stream.of("ORDERS", "REFUNDS", "MIXED", "UNNAMED", "SHARED", "SENT", "BROWSED").forEach(this::define);
        client = connect(queueManager);
        site = Site.prepare(getClass().getSimpleName(), System.getProperty("servers.client"), queueManager.port(),
                List.of());
        for (ReaderModule module : MODULES) {
            module.write(site);
        }
        writeWar();
        httpPort = install(site.write("state=STOPPED\nstoppedBy=OPERATOR\nsince=2026-12-01T00:00:00Z\nreason=audit\n",
                "state/" + QUEUES.portOfClass().replace("/", "%2F") + ".properties").getParent());
        ports = ServerPorts.of(server.java());
    }

    /** An annotation takes only constants, so the port replaces a text of the same length in the class file. */
    private void writeWar() throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(new Archive().classes("WEB-INF/classes/", StandardServlet.class)
                .text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: deployment.backstop.rar\n")
                .write(site.directory().resolve("standard.war")))) {
            Path servlet = war.getPath("WEB-INF/classes", StandardServlet.class.getName().replace('.', '/') + ".class");
            Files.writeString(servlet, Files.readString(servlet, StandardCharsets.ISO_8859_1)
                    .replace("#####", "%05d".formatted(site.mqPort())), StandardCharsets.ISO_8859_1);
        }
    }

    @AfterAll
    @SuppressWarnings("try") // closes whatever was started, also after a failed installation
    void stop() throws Exception {
        try (AutoCloseable last = queueManager; AutoCloseable third = client; AutoCloseable second = server;
                AutoCloseable first = ports) {
            assertThat(server.output()).as("the server has the internals in use").doesNotContain("BSTP2100W");
        }
    }

    static JMSContext connect(EmbeddedQueueManager queueManager) throws JMSException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        return factory.createContext();
    }

    final void define(String queue) {
        queueManager.mqsc("DEFINE QLOCAL(" + queue + ")");
    }

    final void send(String queue, String text, int priority) {
        client.createProducer().setPriority(priority).send(client.createQueue(queue), text);
    }

    final String get(String request) throws Exception {
        return Http.get(httpPort, "/standard/" + request);
    }

    final void awaitEmpty(String queue) {
        await().untilAsserted(() -> assertThat(queueManager.queue(queue).browse()).as(queue).isEmpty());
    }

    static void awaitText(ServerPort port, String attribute, String text) {
        await().untilAsserted(() -> assertThat(port.text(attribute))
                .as(() -> port + " is " + port.state() + ": " + port.text("Reason")).contains(text));
    }

    /** For the servers on which earlier releases named both ports after the class. */
    final void assertBothInheritTheStopOnce(Runnable redeployment) {
        ServerPort orders = portOf(QUEUES, "Orders");
        ServerPort refunds = portOf(QUEUES, "Refunds");
        awaitText(orders, "Reason", "audit");
        awaitText(refunds, "Reason", "audit");
        assertThat(server.output()).contains("BSTP5150W " + orders, "BSTP5150W " + refunds);
        orders.start();
        awaitText(orders, "State", "STARTED");

        redeployment.run();

        send("ORDERS", "good", 4);
        awaitEmpty("ORDERS");
        awaitText(refunds, "Reason", "audit");
    }

    @Test
    void eachBeanOfAClassHasItsOwnPort() {
        awaitText(portOf(QUEUES, "Orders"), "Destination", "ORDERS");
        awaitText(portOf(QUEUES, "Refunds"), "Destination", "REFUNDS");
    }

    @Test
    void aFailureDoesNotStopTheBeanWithAnotherSelector() {
        send("MIXED", "bad", 1);
        awaitText(portOf(SELECTORS, "Low"), "StoppedBy", "POISON");

        send("MIXED", "good", 9);

        awaitText(portOf(SELECTORS, "High"), "Committed", "1");
    }

    @Test
    void beansThatNameOnePortShareItAndTheOnlyOtherKeepsItsName() {
        awaitText(portOf(NAMED, "Unnamed"), "State", "STARTED");
        long before = ports.port("SHARED").number("Committed");

        send("SHARED", "good", 1);
        send("SHARED", "good", 2);

        await().until(() -> ports.port("SHARED").number("Committed") == before + 2);
    }

    @Test
    void aDefinedFactoryHasItsUserAndClientId() throws Exception {
        assertThat(get("user")).isEqualTo("billing invoices");
    }

    @Test
    void aSubscriberHasItsFactorysClientId() throws IOException {
        awaitText(ports.port("AUDIT"), "State", "STARTED");

        ByteArrayOutputStream subscriptions = new ByteArrayOutputStream();
        queueManager.mqscPrompt(new BufferedReader(new StringReader("DISPLAY SUB(*)\n")),
                new PrintStream(subscriptions, true, StandardCharsets.UTF_8));
        assertThat(subscriptions.toString(StandardCharsets.UTF_8)).contains("JMS:QM1:shop:audit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "topic"})
    void aDestinationFromJndiEqualsThatOfItsMessages(String type) throws Exception {
        assertThat(get(type)).isEqualTo("[true, true, true]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"browser", "subscriber"})
    void anUnrelatedTransactionDoesNotEndAReader(String reader) throws Exception {
        assertThat(get(reader + "?factory=" + factoryThatKeepsReaders())).isEqualTo("seen");
        assertThat(get(reader)).contains(answerWithDefaultSettings());
    }

    String factoryThatKeepsReaders() {
        return "unshared";
    }

    String answerWithDefaultSettings() {
        return "seen";
    }

    @Test
    void anUnknownSessionModeIsRefused() throws Exception {
        assertThat(get("mode")).contains("JMSRuntimeException", "77");
    }
}
