// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.msg.client.jakarta.jms.JmsPropertyContext;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies only the grants that doctor prints, and then uses each feature as that user. */
@Tag("tools")
class LeastPrivilegeTest {
    private static final String OBJECTS = """
            DEFINE CHANNEL(APP.SVRCONN) CHLTYPE(SVRCONN)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            DEFINE QLOCAL(APP.BOQ)
            DEFINE QLOCAL(APP.OUT)
            DEFINE QLOCAL(APP.IN) BOTHRESH(2) BOQNAME(APP.BOQ) MAXMSGL(100000)
            DEFINE QALIAS(APP.ALIAS) TARGET(APP.IN)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOTHRESH(1) BOQNAME(APP.BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)
            DEFINE TOPIC(STOPS) TOPICSTR('Backstop')
            """;
    private static final String GENERIC_PROFILE = """
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE('APP.**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,GET,BROWSE,INQ,SET)
            SET AUTHREC PROFILE('DLQ') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,PASSALL,INQ)
            """;
    private static final String SUBSCRIPTION_QUEUE = "<DEST of the subscription>";
    private static final int MOST_ROUNDS = 8;
    private static final String PORT = "LP.LEAST";
    private static final String OPERATOR = "olga";

    private final EmbeddedQueueManager mq = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
            QuickUsers.line("app", "workers", "secret"))
            .mqsc(OBJECTS).start();
    private final TestServer server = new TestServer();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final Map<TestBean, BackstopActivationSpec> beans = new HashMap<>();
    private Path password;

    @BeforeEach
    void startAdapter(@TempDir Path directory) throws IOException {
        password = Files.writeString(directory.resolve("password"), "secret");
        adapter.giveAll(connection());
        adapter.start(server);
    }

    @AfterEach
    void stopEverything() {
        beans.forEach(adapter::endpointDeactivation);
        beans.keySet().forEach(TestBean::undeploy);
        adapter.stop();
        server.close();
        mq.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", GENERIC_PROFILE})
    void theDefaultGrantsServeDeliveryAndEveryOperatorAction(String before) throws Exception {
        mq.mqsc(before);
        applyGrants("APP.ALIAS --maximum-retries 5");
        mq.mqsc("SET AUTHREC PROFILE(DLQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE)");
        mq.recorder().start();
        ListenerPortMXBean port = start(Map.of("destination", "APP.ALIAS"));

        assertThat(run("put APP.ALIAS poison good").exitCode()).isZero();
        awaitDepth("APP.BOQ", 1);
        await().until(() -> port.getCommitted() > 0);
        port.stop();
        String id = port.browseMessages("BACKOUT", 10).get(0).getMessageId();
        assertThat(port.readMessage("BACKOUT", id, 100)).isNotNull();
        port.resendMessage("BACKOUT", id, "APP.ALIAS", OPERATOR);
        port.handleMessage("SKIP", "INPUT", id, OPERATOR);
        assertThat(port.browseMessages("INPUT", 10)).hasSize(1);
        mq.mqsc("ALTER QLOCAL(APP.BOQ) PUT(DISABLED)");
        assertThat(port.handleMessage("MOVE", "INPUT", id, OPERATOR)).contains("dead-letter queue DLQ");
        assertThat(port.browseMessages("DEAD_LETTER", 10)).hasSize(1);
        assertThat(deadLetters().workOn("export", "DLQ", "", "", 1000, 0, "", OPERATOR)).contains("MQMESSAGE");
        mq.mqsc("ALTER QLOCAL(APP.BOQ) PUT(ENABLED)");
        assertThat(deadLetters().handle("ACTION(FWD) FWDQ(APP.BOQ) HEADER(NO)", OPERATOR)).startsWith("1 messages");
        port.handleMessage("DELETE", "BACKOUT", port.browseMessages("BACKOUT", 10).get(0).getMessageId(), OPERATOR);

        assertThat(List.of("APP.IN", "APP.BOQ", "DLQ")).allMatch(name -> mq.queue(name).depth() == 0);
        assertThat(mq.recorder().calls(call -> call.reason() == CMQC.MQRC_NOT_AUTHORIZED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", GENERIC_PROFILE})
    void theGrantsOfOptionalFeaturesServeThem(String before) throws Exception {
        mq.mqsc(before);
        String grants = applyGrants("APP.IN --maximum-retries 5 --send-to APP.OUT --publish-to NEWS --topic NEWS "
                + "--stop-topic STOPS --group workers --features " + Arrays.stream(Feature.values()).map(Feature::id)
                .collect(Collectors.joining(",")));
        assertThat(grants).doesNotContain("SYSTEM.MANAGED");
        mq.mqsc(grants.replace(SUBSCRIPTION_QUEUE, subscribe("server1", "all")));
        mq.recorder().start();
        ListenerPortMXBean port = start(Map.of("destination", "news", "destinationType", "jakarta.jms.Topic",
                "subscriptionDurability", "Durable", "subscriptionName", "all", "clientId", "server1",
                "stopScope", "CLUSTER"));
        port.stopEverywhere(OPERATOR);
        port.startEverywhere(OPERATOR);
        Ports.awaitState(PORT, "STARTED");

        BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
        factory.setResourceAdapter(adapter);
        try (JMSContext context = ((ConnectionFactory) factory.createConnectionFactory()).createContext()) {
            context.createProducer().send(context.createTopic("news"), "poison")
                    .send(context.createQueue("APP.OUT"), "reply");
        }
        awaitDepth("APP.BOQ", 1);
        assertThat(run("dlq copy APP.BOQ APP.IN").exitCode()).isZero();
        assertThat(run("dlq move APP.BOQ APP.OUT").exitCode()).isZero();
        MQQueueManager manager = new MqConnector(connection()).baseConnection();
        manager.accessQueue("APP.OUT", CMQC.MQOO_OUTPUT | CMQC.MQOO_ALTERNATE_USER_AUTHORITY, null, null, "app");
        manager.disconnect();

        assertThat(mq.queue("APP.IN").depth()).isEqualTo(1);
        assertThat(mq.queue("APP.OUT").depth()).isEqualTo(2);
        assertThat(mq.recorder().calls(call -> call.reason() == CMQC.MQRC_NOT_AUTHORIZED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", GENERIC_PROFILE})
    void theGrantsOfOutageDetectionServeIt(String before) throws Exception {
        mq.mqsc(before);
        applyGrants("APP.IN --maximum-retries 5 --features outage-detection");
        mq.recorder().start();
        ListenerPortMXBean port = start(Map.of("destination", "APP.IN", "outageDetection", "true"));

        assertThat(run("put APP.IN outage").exitCode()).isZero();

        await().until(() -> port.isPaused()
                && !mq.recorder().calls(call -> call.verb() == Verb.MQPUT && call.object().equals("APP.IN")
                        && (call.options() & CMQC.MQPMO_PASS_ALL_CONTEXT) != 0 && !call.failed()).isEmpty());
        assertThat(mq.recorder().calls(call -> call.reason() == CMQC.MQRC_NOT_AUTHORIZED
                && (call.options() & CMQC.MQOO_INQUIRE) == 0)).as("only the queue watch is refused").isEmpty();
    }

    @Test
    void aPortWithOutageDetectionNamesTheAuthoritiesThatItLacks() throws Exception {
        applyGrants("APP.IN --maximum-retries 5 --features poison");

        activate(Map.of("destination", "APP.IN", "outageDetection", "true"));

        await().untilAsserted(() -> assertThat(Ports.port(PORT).getReason())
                .contains("outageDetection", "GET,BROWSE,PUT,PASSALL,INQ on input queue APP.IN"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --features monitoring,actions,copy"})
    void noGrantReachesOtherApplicationsDeadLetters(String features) throws Exception {
        applyGrants("APP.IN --maximum-retries 5" + features);

        MQQueueManager manager = new MqConnector(connection()).baseConnection();
        for (int reading : List.of(CMQC.MQOO_BROWSE, CMQC.MQOO_INPUT_SHARED)) {
            assertThatThrownBy(() -> manager.accessQueue("DLQ", reading)).hasMessageContaining("2035");
        }
        manager.disconnect();
        assertThat(run("doctor APP.IN --maximum-retries 5" + features).out())
                .contains("lacks GET,BROWSE, which reach every application's dead letters");
    }

    @Test
    void aGrantRepeatsWhatAGenericProfileGives() {
        mq.mqsc(GENERIC_PROFILE);

        CommandRun run = run("doctor APP.IN --maximum-retries 5 --features poison");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.mqsc().strip()).isEqualTo("SET AUTHREC PROFILE('APP.BOQ') OBJTYPE(QUEUE) PRINCIPAL('app') "
                + "AUTHADD(GET,BROWSE,PUT,PASSALL,INQ,SET)");
        assertThat(run.out()).contains("lacks PASSALL", "needed for poison", "DISPLAY ENTAUTH", "--group");
    }

    @Test
    void aRefusedActionNamesTheQueueAndTheAuthority() throws Exception {
        applyGrants("APP.IN --maximum-retries 5 --features poison");
        ListenerPortMXBean port = start(Map.of("destination", "APP.IN"));
        mq.mqsc("SET AUTHREC PROFILE(APP.ALIAS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT)");
        assertThat(run("put APP.ALIAS poison").exitCode()).isZero();
        awaitDepth("APP.BOQ", 1);
        String id = "ID:" + "41".repeat(CMQC.MQ_MSG_ID_LENGTH);

        assertThatThrownBy(() -> port.browseMessages("BACKOUT", 10))
                .hasMessageContainingAll("2035", "BROWSE,INQ on backout queue APP.BOQ");
        assertThatThrownBy(() -> port.handleMessage("RESEND", "DEAD_LETTER", id, OPERATOR))
                .hasMessageContainingAll("GET,BROWSE,PUT,PASSALL,INQ on dead-letter queue DLQ", "input queue APP.IN");
        assertThatThrownBy(() -> deadLetters().browse("", 10))
                .hasMessageContaining("BROWSE,INQ on dead-letter queue DLQ");
        CommandRun byDefault = run("doctor APP.IN --maximum-retries 5");
        assertThat(byDefault.exitCode()).as("features that nobody asked for only warn").isZero();
        assertThat(byDefault.out()).contains("WARNING backout queue APP.BOQ", "needed for monitoring, actions");
        assertThat(run("doctor APP.IN --features actions").exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"--features nonsense, unknown feature nonsense", "--features cluster-stop, name the stop topic",
        "--group=, must not be empty"})
    void anOptionThatCouldHaveNoEffectIsRefused(String option, String message) {
        CommandRun run = run("doctor APP.IN " + option);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void theManualHasTheSameTable() throws IOException {
        List<String> rows = Arrays.stream(Feature.values()).map(feature -> "| `" + feature.id() + "` | "
                + feature.description() + " | " + feature.needs().stream()
                .map(need -> need.resource().label() + ": " + Authority.list(need.authorities()).replace(",", ", "))
                .collect(Collectors.joining("; ")) + " |").toList();

        assertThat(Files.readAllLines(Path.of("../../docs/reference/authorities.md")).stream()
                .filter(line -> line.startsWith("| `"))).containsExactlyElementsOf(rows);
    }

    /** Returns the subscription's queue. */
    private String subscribe(String clientId, String name) throws JMSException {
        try (Connection connection = new MqConnector(connection()).connection("")) {
            connection.setClientID(clientId);
            Session session = connection.createSession();
            return ((JmsPropertyContext) session.createDurableConsumer(session.createTopic("news"), name))
                    .getStringProperty(WMQConstants.XMSC_SUBSCRIBER_Q_NAME).strip();
        }
    }

    /**
     * Each round can reveal more: the queues need a connection, and BOQNAME needs the alias and its target. Returns the
     * last round's commands, of which those for a subscription's queue are still to be completed.
     */
    private String applyGrants(String arguments) {
        CommandRun run;
        int rounds = 0;
        do {
            run = run("doctor " + arguments);
            mq.mqsc(run.mqsc().lines().filter(line -> line.contains("SET AUTHREC"))
                    .filter(line -> !line.contains(SUBSCRIPTION_QUEUE)).collect(Collectors.joining("\n")));
        } while ((run.exitCode() != 0 || run.out().contains("2035")) && ++rounds < MOST_ROUNDS);
        assertThat(run.out()).contains("Errors: 0").doesNotContain("2035");
        return run.mqsc().lines().filter(line -> line.contains("SET AUTHREC")).collect(Collectors.joining("\n"));
    }

    private CommandRun run(String line) {
        return CommandRun.on(mq, line + " --channel=APP.SVRCONN --user=app --password-file=" + password);
    }

    private Map<String, String> connection() {
        return Map.of("hostName", "127.0.0.1", "port", String.valueOf(mq.port()), "channel", "APP.SVRCONN",
                "userName", "app", "password", "secret");
    }

    private ListenerPortMXBean start(Map<String, String> properties) throws ResourceException {
        activate(properties);
        return Ports.awaitState(PORT, "STARTED");
    }

    private void activate(Map<String, String> properties) throws ResourceException {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            if (message.getBody(String.class).equals("poison")) {
                transaction.setRollbackOnly();
            } else if (message.getBody(String.class).equals("outage")) {
                throw new IllegalStateException(new ConnectException());
            }
        });
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.giveAll(properties);
        spec.setListenerPort(PORT);
        spec.setMaximumRetries("5");
        adapter.endpointActivation(bean, spec);
        beans.put(bean, spec);
    }

    private static DeadLetterQueueMXBean deadLetters() throws JMException {
        return JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=DeadLetterQueue,name=" + ObjectName.quote(PORT)),
                DeadLetterQueueMXBean.class);
    }

    private void awaitDepth(String queue, int depth) {
        await(queue).until(() -> mq.queue(queue).isSettledAt(depth));
    }
}
