// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs production.mqsc on a queue manager that has the old server's queues. */
@Tag("tools")
class QueueManagerScriptTest {
    private static final String PROFILE = "--profile=production";
    private static final List<Feature> FEATURES = List.of(Feature.DELIVERY, Feature.POISON, Feature.MONITORING,
            Feature.ACTIONS, Feature.OUTAGE_DETECTION, Feature.DURABLE_SUBSCRIPTION, Feature.SUBSCRIPTION_ACTIONS);

    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").user("claims", "secret").mqsc("""
            DEFINE QLOCAL(CLAIMS.IN) BOTHRESH(3) BOQNAME(OLD.BOQ)
            DEFINE QLOCAL(OLD.BOQ)
            DEFINE QLOCAL(REPLIES)
            DEFINE QLOCAL(OTHERS)
            DEFINE QLOCAL(DEAD)
            ALTER QMGR DEADQ(DEAD)
            ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(7)""").start();
    private final TestCell cell;
    private final Path directory;

    QueueManagerScriptTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        cell = new TestCell(directory).factory("authDataAlias='mq'", "")
                .write("security.xml", "<Security><authDataEntries alias='mq' userId='claims'/></Security>");
    }

    @AfterEach
    void stop() {
        mq.close();
    }

    private String apply(String... options) throws IOException {
        cell.migrate(options);
        mq.mqsc(cell.written("production.mqsc"));
        return cell.written("production.mqsc");
    }

    private String display(String command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit = mq.mqscPrompt(new BufferedReader(new StringReader("DISPLAY " + command)),
                new PrintStream(out, true, StandardCharsets.UTF_8));
        assertThat(exit).as(out.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    private List<String> granted(String type, String name) throws IOException {
        String answer = display("ENTAUTH PRINCIPAL('claims') OBJTYPE(" + type + ")"
                + (name.isEmpty() ? "" : " OBJNAME('" + name + "')"));
        return List.of(answer.replaceFirst("(?s).*AUTHLIST\\(([^)]*)\\).*", "$1").split(",\\s*"));
    }

    private void assertGranted(String type, String name, Resource resource) throws IOException {
        assertThat(granted(type, name)).as(name).containsExactlyInAnyOrderElementsOf(
                Feature.needed(FEATURES, resource).stream().map(Authority::name).toList());
    }

    private void subscribe(String topic, String durability) throws IOException {
        cell.resource("MQTopic", "jndiName='jms/T' baseTopicName=\"" + topic + "\"")
                .replace(TestCell.SERVER, "jms/ClaimsIn", "jms/T")
                .ejbJar("3.0", "subscriptionDurability=" + durability);
    }

    @ParameterizedTest
    @CsvSource({PROFILE + ", 0", "--target=jakarta, 3"})
    void aQueueKeepsItsBackoutQueueAndItsUserGetsWhatThePortAndTheConsoleNeed(String option, int threshold)
            throws IOException {
        apply(option);

        assertThat(display("QLOCAL(CLAIMS.IN) BOTHRESH BOQNAME"))
                .contains("BOQNAME(OLD.BOQ)", "BOTHRESH(" + threshold + ")");
        assertGranted("QMGR", "", Resource.QUEUE_MANAGER);
        assertGranted("QUEUE", "CLAIMS.IN", Resource.INPUT);
        assertGranted("QUEUE", "CLAIMS.IN.TRASH", Resource.TRASH);
    }

    @Test
    void theGrantsWhoseQueuesTheCellLacksNeedOnlyTheirNames() throws IOException {
        List<String> open = apply(PROFILE).lines().filter(line -> line.startsWith("* SET")).toList();

        assertThat(open).hasSize(2);
        open.forEach(line -> mq.mqsc(line.substring(2).replace("<BOQNAME of CLAIMS.IN>", "OLD.BOQ")
                .replace("<DEADQ>", "DEAD")));
        assertGranted("QUEUE", "OLD.BOQ", Resource.BACKOUT);
        assertThat(granted("QUEUE", "DEAD")).as("it holds every application's messages")
                .containsExactlyInAnyOrder("PUT", "PASSALL", "INQ");
    }

    @Test
    void anApplicationMaySendToTheQueuesThatItNames() throws IOException {
        cell.resource("MQQueue", "jndiName='jms/Replies' baseQueueName='REPLIES'")
                .resource("MQQueue", "jndiName='jms/Others' baseQueueName='OTHERS'");
        Path ear = new TestInput(directory).write("claims.ear", TestInput.zip("claims-ejb.jar", TestInput.zip("A.class",
                TestInput.classWithStrings("jakarta/jms/Session createProducer", "jms/Replies", "jms/ClaimsQCF"))));

        assertThat(apply("--ear", ear.toString())).doesNotContain("OTHERS", "AUTHADD(GET,BROWSE)");
        assertThat(granted("QUEUE", "REPLIES")).containsExactlyInAnyOrder("INQ", "PUT");
    }

    @Test
    void anApplicationThatReceivesMayNotReadAQueueThatItMayOnlySendTo() throws IOException {
        cell.resource("MQQueue", "jndiName='jms/Replies' baseQueueName='REPLIES'")
                .resource("MQQueue", "jndiName='jms/Others' baseQueueName='OTHERS'");
        Path ear = new TestInput(directory).write("claims.ear", TestInput.zip("claims-ejb.jar", TestInput.zip("A.class",
                TestInput.classWithStrings("jakarta/jms/Session createConsumer", "jms/Replies", "jms/Others",
                        "jms/ClaimsQCF"))));

        String script = apply("--ear", ear.toString());
        assertThat(granted("QUEUE", "OTHERS")).containsExactlyInAnyOrder("INQ", "PUT");

        script.lines().filter(line -> line.startsWith("* SET") && line.contains("REPLIES"))
                .forEach(line -> mq.mqsc(line.substring(2)));
        assertThat(granted("QUEUE", "REPLIES")).containsExactlyInAnyOrder("GET", "BROWSE", "INQ", "PUT");
    }

    @ParameterizedTest
    @CsvSource({PROFILE + ", 0", "--target=jakarta, 7"})
    void aDurableSubscriberGetsItsObjects(String option, int threshold) throws IOException {
        subscribe("prices/eu/#", "Durable");
        apply(option);

        assertThat(display("TOPIC('TOPIC.prices.eu')")).contains("TOPICSTR(prices/eu)",
                "MDURMDL(TOPIC.prices.eu.DURABLE)");
        assertThat(display("QMODEL('TOPIC.prices.eu.DURABLE')")).contains("BOTHRESH(" + threshold + ")",
                "BOQNAME(TOPIC.prices.eu.BOQ)", "DEFTYPE(PERMDYN)", "MAXDEPTH(999999999)");
        assertGranted("TOPIC", "TOPIC.prices.eu", Resource.TOPIC);
        assertThat(granted("QUEUE", "TOPIC.prices.eu.BOQ")).as("every subscriber to the topic backs out there")
                .containsExactlyInAnyOrder("INQ", "PUT", "PASSALL");
        cell.written("production.mqsc").lines().filter(line -> line.startsWith("* SET") && line.contains("eu.BOQ'"))
                .forEach(line -> mq.mqsc(line.substring(2)));
        assertGranted("QUEUE", "TOPIC.prices.eu.BOQ", Resource.BACKOUT);
        assertGranted("QUEUE", "TOPIC.prices.eu.BOQ.TRASH", Resource.TRASH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Durable", "NonDurable"})
    void aSubscriberGetsNoOtherSubscriptionsQueue(String durability) throws IOException {
        subscribe("prices", durability);
        apply(PROFILE);

        for (String queue : List.of("SYSTEM.MANAGED.DURABLE.1", "SYSTEM.MANAGED.NDURABLE.1")) {
            mq.mqsc("DEFINE QLOCAL(" + queue + ")");
            assertThat(granted("QUEUE", queue)).doesNotContain("GET", "BROWSE", "PUT");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "region = 'north'"})
    void theAdministratorCanGrantASubscriptionsQueueBeforeItsPortFirstStarts(String selector) throws Exception {
        subscribe("prices/#", "Durable");
        cell.ejbJar("3.0", "subscriptionDurability=Durable", "subscriptionName=sea:freight",
                "messageSelector=" + selector);
        String script = apply(PROFILE);
        assertThat(mq.queues()).as("the old server may still read the topic")
                .noneMatch(queue -> queue.name().contains("MANAGED"));

        mq.mqsc(starred(script, "DEFINE SUB"));
        String ask = starred(script, "DISPLAY SUB").replaceFirst("DISPLAY ", "");
        String queue = display(ask).replaceFirst("(?s).*DEST\\((SYSTEM[^)]+)\\).*", "$1");
        mq.mqsc(starred(script, "<DEST of").replaceFirst("<.*>", queue));
        assertGranted("QUEUE", queue, Resource.DURABLE_QUEUE);
        assertThat(display("QLOCAL('" + queue + "')")).contains("BOQNAME(TOPIC.prices.BOQ)");

        Map<String, String> bean = cell.plan().ports().get(0).activation();
        mq.mqsc("ALTER QMGR CHLAUTH(DISABLED)\n"
                + "SET AUTHREC PROFILE('TOPIC.prices') OBJTYPE(TOPIC) PRINCIPAL('claims') AUTHADD(PUB)");
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + mq.port() + ")");
        factory.setClientID(bean.get("clientId"));
        try (JMSContext context = factory.createContext("claims", "secret")) {
            context.createProducer().setProperty("region", "north").send(context.createTopic("prices/sea"), "early");
            assertThat(context.createDurableConsumer(context.createTopic("prices/#"), bean.get("subscriptionName"),
                    selector, false).receiveBodyNoWait(String.class)).isEqualTo("early");
        }
        assertThat(display(ask)).as("the client has kept the subscription").contains(queue);
    }

    private static String starred(String script, String words) {
        return script.lines().filter(line -> line.matches("\\* [A-Z]+ [A-Z]+.*\\)( DEST)?") && line.contains(words))
                .findFirst().orElseThrow().substring(2);
    }

    @Test
    void theReportSavesTheOldSubscriptionsPublicationsBeforeItDeletesIt() throws IOException {
        subscribe("prices", "Durable");
        apply(PROFILE);

        assertThat(cell.written("report.txt")).containsSubsequence("BSTP0507W", "Stop the publishers",
                "queue-work", "empty", "DELETE SUB", "start the publishers");
    }

    @Test
    void aNonDurableSubscriberKeepsItsConsumer() throws Exception {
        subscribe("prices", "NonDurable");

        assertThat(cell.plan().ports()).singleElement()
                .satisfies(port -> assertThat(port.activation()).doesNotContainKey("nonASFTimeout"));
    }

    @Test
    void aNonDurableSubscriberKeepsAThreshold() throws IOException {
        subscribe("prices", "NonDurable");
        apply(PROFILE);

        assertThat(display("TOPIC('TOPIC.prices')")).contains("MNDURMDL(TOPIC.prices.NDURABLE)");
        assertThat(display("QMODEL('TOPIC.prices.NDURABLE')")).contains("BOTHRESH(3)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"it's') REPLACE DESCR('x", "a.b", "preise/münchen",
        "a/very/long/topic/string/that/exceeds/the/length/of/any/name"})
    void anyTopicStringStaysText(String topic) throws IOException {
        subscribe(topic, "Durable");
        apply(PROFILE);

        assertThat(display("TOPIC('TOPIC.*') TOPICSTR")).contains("TOPICSTR(" + topic + ")");
    }

    @Test
    void theRootOfAllTopicsIsLeftAlone() throws IOException {
        subscribe("#", "Durable");

        assertThat(apply(PROFILE).lines()).noneMatch(line -> line.startsWith("DEFINE"));
    }
}
