// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import static io.github.backstop.description.render.TestProject.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.render.TestProject.Run;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.bcel.generic.ClassGen;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the distribution's example, whose bean names its port. */
class NewBeanTest {
    private static final Path EXAMPLE = Path.of("../distribution/src/dist/setup/example/backstop.yaml");

    @MessageDriven(name = "Orders", activationConfig =
            @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders"))
    public static class Orders implements MessageListener {
        @Override
        public void onMessage(Message message) {
        }
    }

    private TestProject project;
    private String example;

    @BeforeEach
    void copyTheExample(@TempDir Path directory) throws IOException {
        project = new TestProject(directory);
        example = Files.readString(EXAMPLE);
        project.write("sample.jar", zip(Orders.class));
        project.write("drivers/postgresql.jar", zip("README", "stands for the driver"));
    }

    @Test
    void eachServerGetsThePortWithItsNameAndItsQueue() throws IOException {
        Run run = project.render(example);

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.out()).contains("1 listener port,", "BSTP2400I sample.jar runs on Payara, WildFly, Liberty");
        assertThat(project.written("payara.sh")).contains("listenerPort=LP.ORDERS", "queueName=ORDERS",
                "timeout-in-seconds=120", project.directory.resolve("orders.p12").toString());
        assertThat(project.written("wildfly.cli")).contains("listenerPort:add(value=\"LP.ORDERS\")",
                "queueName:add(value=\"ORDERS\")", "xa-data-source=shop:add");
        assertThat(project.written("liberty-server.xml")).contains("<jmsActivationSpec id=\"sample/Orders\">",
                "listenerPortJndi=\"lp/orders\"", "location=\"sample.jar\"");
        assertThat(project.written("apps/sample.jar", "META-INF/jboss-ejb3.xml")).contains("backstop.rar",
                "java:/lp/orders");
        assertThat(project.written("drivers/postgresql.jar", "README")).isEqualTo("stands for the driver");
    }

    @Test
    void theNumberOfSessionsCanBeAVariable() throws IOException {
        Run run = project.render(example.replace("queueName: ORDERS", "queueName: ORDERS\n    maximumSessions: ${N}"));

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(project.written("liberty-server.xml")).contains("maximumSessions=\"${env.N}\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"maximumSessions", "retryFor"})
    void aPortWithAVariableStillGetsAQueueWithoutAThreshold(String setting) throws IOException {
        project.render(example.replace("queueName: ORDERS", "queueName: ORDERS\n    " + setting + ": ${N}"));

        assertThat(project.written("production.mqsc")).contains("DEFINE QLOCAL('ORDERS') BOTHRESH(0)");
    }

    @Test
    void theJournalsDataSourceHasEachServersSpelling() throws IOException {
        project.render(example + "server:\n  properties:\n    backstop.journal.dataSource: jdbc/shop\n");

        assertThat(project.written("wildfly.cli")).contains("journal.dataSource:add(value=\"java:/jdbc/shop\")",
                "backstop-console.dependsOn:add(value=\"java:/jdbc/shop\")");
        assertThat(project.written("liberty-jvm.options")).contains("journal.dataSource=jdbc/shop\n");
    }

    @Test
    void theMqscDefinesTheQueuesOfANewBean() throws IOException {
        project.render(example);

        assertThat(project.written("production.mqsc").lines().filter(line -> !line.startsWith("*")))
                .anyMatch(line -> line.startsWith("DEFINE QLOCAL('ORDERS') BOTHRESH(0) BOQNAME('ORDERS.BOQ')"))
                .contains("DEFINE QLOCAL('ORDERS.BOQ') MAXDEPTH(100000)", "SET AUTHREC PROFILE('ORDERS.BOQ') "
                        + "OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(GET,BROWSE,INQ,PUT,PASSALL)");
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc(project.written("production.mqsc"))
                .start()) {
            assertThat(mq.queue("ORDERS").depth() + mq.queue("ORDERS.BOQ").depth()).as("both exist").isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"maximumRetries: 5, BOTHRESH(3), BOTHRESH(0)", "retryFor: 60, BOTHRESH(0), BOTHRESH(3)"})
    void onlyAPortThatRetriesByTimeLosesItsThreshold(String setting, String wanted, String other) throws IOException {
        Run run = project.render(example.replace("profile: production", setting).replace("keepOrder: false", ""));

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(project.written("production.mqsc")).contains(wanted).doesNotContain(other);
    }

    @Test
    void noSecretsValueIsWritten() throws IOException {
        project.write("secrets.env", "MQ_PASSWORD='tiger1'\nMQ_STORE_PASSWORD='tiger2'\nDB_PASSWORD='tiger3'\n"
                + "OPERATOR_PASSWORD='tiger4'\n");

        Run run = project.render(example);

        assertThat(run.out() + run.err()).doesNotContain("tiger");
        assertThat(project.written("wildfly.cli")).contains("${env.MQ_PASSWORD}", "${env.DB_PASSWORD}");
        try (Stream<Path> files = Files.walk(project.directory.resolve("out"))) {
            assertThat(files.filter(Files::isRegularFile)).hasSizeGreaterThan(8).allSatisfy(file ->
                    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("tiger"));
        }
    }

    @ParameterizedTest
    @CsvSource({"connectTimeout: 5, 60", "socketTimeout: 0, 0"})
    void aDriverGetsATimeoutUnlessTheFileHasOne(String setting, String seconds) throws IOException {
        assertThat(project.plan(example.replace("socketTimeout: 60", setting)).dataSources().get(0).properties())
                .containsEntry("socketTimeout", seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.XA                             | novelty             | liberty | has no property novelty. Remove it
            a.XA                             | databseName         | payara  | (did you mean databaseName?)
            a.XA                             | stateDirectory      | liberty | has no property stateDirectory
            org.postgresql.xa.PGXADataSource | stateDirectory      | liberty |
            org.postgresql.xa.PGXADataSource | sslMood             | payara  | has no property sslMood
            org.postgresql.xa.PGXADataSource | AssociateWithThread | payara  |
            org.postgresql.xa.PGXADataSource | AssociateWithThread | liberty | only Payara takes it
            a.XA                             | AssociateWithThread | payara  | has no property AssociateWithThread
            """)
    void aPropertyOfADataSourceIsRefusedUnlessItsDriverOrTheServerTakesIt(String driver, String property,
            String server, String refusal) throws IOException {
        project.write("drivers/postgresql.jar", zip(SampleDriver.class, driver.replace('.', '/') + ".class",
                new ClassGen(driver, SampleDriver.class.getName(), "", 0, null).getJavaClass().getBytes()));

        Run run = project.render(example.replace("org.postgresql.xa.PGXADataSource", driver)
                .replace("socketTimeout: 60", "socketTimeout: 60\n      " + property + ": 1"), "--server", server);

        assertThat(run.exit()).as(run.err()).isEqualTo(refusal == null ? 0 : 1);
        if (refusal != null) {
            assertThat(run.err()).contains(refusal).containsOnlyOnce("backstop.yaml:");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jndiName: lp/orders | jndiName: lp/order  | names lp/orders, which is no port's jndiName (did you mean
            archive: sample.jar | archive: simple.jar | simple.jar. Build the application
            archive: sample.jar | archive: secrets.env | secrets.env must end in .jar
            archive: sample.jar | archive: broken.jar | cannot be read as an archive
            postgresql.jar]     | pg.jar]             | pg.jar. Copy the driver there
            keepOrder:          | keepOder:           | did you mean keepOrder?
            """)
    void aFaultIsRefusedWithItsLine(String old, String changed, String message) throws IOException {
        project.write("secrets.env", "");
        project.write("broken.jar", "no archive");

        Run run = project.render(example.replace(old, changed));

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("BSTP2422E", message).containsPattern("backstop.yaml:\\d+: ");
        assertThat(project.directory.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rates/* |                                           | wildcardFormat: CHAR                     | CHAR
            rates/+ |                                           | wildcardFormat: CHAR                     | TOPIC
            rates/* | arbitraryProperties: wildcardFormat="CHAR" |                                         | CHAR
            rates/+ | arbitraryProperties: wildcardFormat=CHAR  |                                          | CHAR
            rates/* | arbitraryProperties: MDREAD=YES           | arbitraryProperties: wildcardFormat=CHAR | CHAR
            rates/* |                                           | applicationName: wildcardFormat=CHAR     | TOPIC
            """)
    void theMqscGivesASubscriptionItsPortsWildcardFormat(String topic, String ofTopic, String ofFactory, String format)
            throws IOException {
        Run run = project.render(example.replace("queueManager: QM1\n", """
                queueManager: QM1
                    %s
                destinations:
                  jms/rates:
                    baseTopicName: %s
                    %s
                """.formatted(Objects.toString(ofFactory, ""), topic, Objects.toString(ofTopic, "")))
                .replace("queueName: ORDERS", "destinationLookup: jms/rates\n    activation: "
                        + "{subscriptionDurability: Durable, clientId: shop, subscriptionName: rates}"));

        assertThat(run.exit()).as(run.err() + run.out()).isZero();
        assertThat(project.written("production.mqsc")).contains("TOPICSTR('" + topic + "') WSCHEMA(" + format + ")");
    }

    @Test
    void aPortWithoutAQueueCannotStart() throws IOException {
        Run run = project.render(example.replace("queueName: ORDERS", ""));

        assertThat(run.exit()).isOne();
        assertThat(run.out()).contains("cannot start", "whose port LP.ORDERS has no queue");
    }

    @Test
    void aSecondRunReplacesItsFilesAndNamesAnArchiveThatIsLeftOver() throws IOException {
        project.render(example);
        project.write("out/notes.txt", "mine");

        Run run = project.render(example.replace("  sample.jar:", "  orders.jar:").replace(": ORDERS\n", ": NEW\n"));

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.out()).containsPattern("BSTP2423W .*apps/sample.jar belongs to no application");
        assertThat(project.written("payara.sh")).contains("queueName=NEW");
        assertThat(project.written("notes.txt")).isEqualTo("mine");
    }

    @Test
    void theTeamsOwnArchiveIsNeverReplaced() throws IOException {
        byte[] build = zip(Orders.class);
        Path archive = project.write("out/apps/sample.jar", build);

        Run run = project.render(example.replace("archive: sample.jar", "archive: out/apps/sample.jar"));

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("is also an input");
        assertThat(archive).hasBinaryContent(build);
        assertThat(project.directory.resolve("out").toFile().list()).containsExactly("apps");
    }
}
