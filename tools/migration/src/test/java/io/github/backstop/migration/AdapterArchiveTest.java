// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.AdapterJudge;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An archive that was written for IBM's adapter is migrated without its server's configuration. */
@Tag("slow")
class AdapterArchiveTest {
    private static final String IBM = "wmq.jmsra.rar";
    private static final String CLEAN = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String ADDRESS = "hostName=${mq.host} port=${mq.port} channel=${mq.channel} "
            + "queueManager=${mq.name}";
    /** A bean has at most one choice of each line. */
    private static final List<String> CHOICES = """
            maxSequentialDeliveryFailures=-1|maxSequentialDeliveryFailures=0|MaxSequentialDeliveryFailures=20
            maxPoolDepth=1|maxPoolDepth=40
            maxMessages=1|maxMessages=5
            nonASFTimeout=500|nonASFTimeout=500 nonASFRollbackEnabled=true
            messageRetention=NO|acknowledgeMode=Dups-ok-acknowledge|startTimeout=500
            username=clerk|userName=${mq.user} password=${mq.password}|messagingType=javax.jms.MessageListener
            connectionFactoryLookup=java:/jms/shop|transportType=BINDINGS|%s""".formatted(ADDRESS).lines().toList();

    static class Commits {
        void send(QueueConnection connection) throws JMSException {
            connection.createQueueSession(true, 0).commit();
        }
    }

    static class Acknowledges {
        void receive(ConnectionFactory factory) {
            factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE).acknowledge();
        }
    }

    static class AsksForNothing {
        void send(QueueConnection connection, ConnectionFactory factory) throws JMSException {
            connection.createQueueSession(false, 0).close();
            factory.createContext(JMSContext.AUTO_ACKNOWLEDGE).close();
        }
    }

    @Stateless
    static class InContainerTransaction {
        void send(QueueConnection connection) throws JMSException {
            connection.createQueueSession(true, 0).close();
        }
    }

    @Stateless
    @TransactionManagement(TransactionManagementType.BEAN)
    static class NeverCommits {
        void send(QueueConnection connection) throws JMSException {
            connection.createQueueSession(true, Session.AUTO_ACKNOWLEDGE).close();
        }
    }

    static class NeverAcknowledges {
        void receive(QueueConnection connection) throws JMSException {
            connection.createSession(false, Session.CLIENT_ACKNOWLEDGE).close();
        }
    }

    static class CommitsOnlyRows {
        void send(ConnectionFactory factory, Connection database) throws SQLException {
            factory.createContext(JMSContext.SESSION_TRANSACTED).close();
            database.commit();
        }
    }

    private final TestInput input;
    private final Path wildFly;

    AdapterArchiveTest(@TempDir Path directory) throws IOException {
        input = new TestInput(directory);
        wildFly = input.write("setup.cli", AdapterVerdictTest.WILDFLY);
    }

    private Path jar(BeanStyle style, String adapter, String properties) throws IOException {
        return input.write("a.jar", style.jar(adapter, properties));
    }

    @ParameterizedTest
    @EnumSource(names = {"GLASSFISH", "OLDER_ANNOTATION"}, mode = EnumSource.Mode.EXCLUDE)
    void failuresAreTreatedAsBesideAConfigurationThatOverridesNothing(BeanStyle style) throws Exception {
        Random random = new Random(style.name().hashCode());
        for (int round = 0; round < 25; round++) {
            List<String> properties = new ArrayList<>(List.of(pick("destination=IN|destination=${queue}"
                    + "|destination=java:/jms/in useJNDI=true|destinationLookup=java:/jms/in", random)));
            CHOICES.stream().filter(any -> random.nextBoolean()).forEach(line -> properties.add(pick(line, random)));
            Path jar = jar(style, pick(IBM + "|wmq.jakarta.jmsra|${adapter:wmq.jmsra.rar}", random),
                    String.join(" ", properties));
            boolean production = random.nextInt(4) == 0;

            ServerPlan alone = Planner.of(Cell.read(jar), Namespace.JAKARTA, production).get(0);
            ServerPlan beside = Planner.of(Cell.read(wildFly, List.of(jar)), Namespace.JAKARTA, production).get(0);

            assertThat(treatment(alone)).as("%s", properties).isEqualTo(treatment(beside));
            Stream.of(alone, beside).forEach(AdapterJudge::assertForeseen);
        }
    }

    private static String pick(String line, Random random) {
        String[] choices = line.split("\\|", -1);
        return choices[random.nextInt(choices.length)];
    }

    /** The timeout decides whether a slow message fails, and the sessions whether a send needs a commit. */
    private static List<Object> treatment(ServerPlan plan) {
        return List.of(plan.ports().get(0).settings(), plan.setup().timeout(TargetServer.PAYARA),
                Stream.of("nonASFTimeout", "nonASFRollbackEnabled", "acknowledgeMode", "startTimeout")
                        .map(plan.ports().get(0).activation()::get).toList(),
                plan.pools().stream().anyMatch(pool -> pool.properties().containsKey("applicationSessions")));
    }

    @ParameterizedTest
    @EnumSource
    void thePortNeverStopsAndTheReportAsksForNoCell(BeanStyle style) throws IOException {
        assertThat(input.migrate(jar(style, IBM, "destination=IN")))
                .contains("maximumRetries=-1, maxSequentialDeliveryFailures=-1,", "WildFly's configuration")
                .doesNotContain("cell", "WebSphere");
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource({"'', queueManager=QM1, 0", "activemq-ra, destination=IN, 0", "backstop.rar, queueManager=QM1, 0",
        "${adapter}, destination=IN, 0", "${adapter}, queueManager=QM1, -1", "mq.rar, queueManager=QM1, -1",
        "'', maxSequentialDeliveryFailures=20, 20", "'', maxSequentialDeliveryFailures=-1, -1",
        "wmq.jmsra, maxSequentialDeliveryFailures=20, 20"})
    void onlyWhatTheBeanSaysChangesTheDefault(String adapter, String property, int limit) throws IOException {
        assertThat(input.migrate(jar(BeanStyle.ANNOTATION, adapter, property)))
                .contains("maxSequentialDeliveryFailures=" + limit + ", maximumSessions").doesNotContain("BSTP0512W");
    }

    @Test
    void aBeanWithAWebSphereBindingKeepsItsDefaultsBesideOneWithout() throws IOException {
        byte[] bound = AdapterVerdictTest.jar("<jca-adapter activation-spec-binding-name='eis/Claims'/>", false,
                "resourceAdapter=" + IBM);

        assertThat(input.migrate(input.write("a.ear", zip("claims.jar", bound, "orders.jar",
                BeanStyle.ANNOTATION.jar(IBM, "transportType=${mq.transport}")))))
                .containsPattern("port Claims: .*Failures=0,").containsPattern("port Order: .*Failures=-1,")
                .contains("applicationSessions=WEBSPHERE", "first failure", "[Order]");
        assertThat(input.runsOn()).contains("Payara");
    }

    @ParameterizedTest
    @ValueSource(strings = {"maximumRetries=5", "recoveryRetries=99", "maxSequentialDeliveryFailures=${limit:20}",
        "messagingType=a.Listener", "connectionFactoryLookup=jms/shop clientId=me localAddress=${local}",
        "messageSelector=${selector}", "useJNDI=${mq.jndi:true}"})
    void whatThePortDoesNotGetIsCleanNowhere(String properties) throws IOException {
        input.migrate(jar(BeanStyle.ANNOTATION, IBM, "destination=IN " + properties));

        assertThat(input.runsOn()).isEmpty();
    }

    @Test
    void aNearMissOfAnEssentialPropertyInAnAnnotationCannotStart() throws IOException {
        assertThat(input.migrate(jar(BeanStyle.ANNOTATION, IBM, "destination=IN messageSelecter=a=1")))
                .contains("refuses a misspelt messageSelector", "cannot start");
        assertThat(input.migrate(jar(BeanStyle.ANNOTATION, IBM,
                "destination=IN messageSelecter=a=1 messageSelector=a=1 messageSelection=CLIENT")))
                .doesNotContain("refuses a misspelt");
    }

    @ParameterizedTest
    @EnumSource
    void anAddressOrAQueueInAnExpressionBecomesAVariable(BeanStyle style) throws IOException {
        for (String properties : List.of("destination=IN " + ADDRESS, "destination=${in} port=${env.PORT:1415}",
                "destination=${in} useJNDI=true connectionNameList=${a}(1414),${b}(1414)",
                "transportType=${mq.transport:CLIENT} sslCipherSuite=${mq.cipher} sslPeerName=${mq.peer}",
                "destinationLookup=${in} ccdtURL=${table}", "connectionFactoryLookup=jms/shop " + ADDRESS)) {
            String report = input.migrate(jar(style, IBM, properties));

            assertThat(input.runsOn()).as(report).contains("Payara", "WildFly");
            assertThat(report).doesNotContainIgnoringCase("write its value");
            assertThat(input.written("payara.sh") + input.converted("a.jar", "META-INF/glassfish-ejb-jar.xml")
                    + input.converted("a.jar", "META-INF/jboss-ejb3.xml")).doesNotContain("$_{");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {IBM, ""})
    void theDescriptorsReadTheVariablesThatEarlierReleasesAskedFor(String adapter) throws IOException {
        assertThat(input.migrate(jar(BeanStyle.ANNOTATION, adapter, ADDRESS)))
                .containsPattern("expression in port, which Liberty .* can be removed");

        assertThat(input.written("secrets.env")).contains("\nMQ_LP_ORDER_FACTORY_PORT=");
        assertThat(input.converted("a.jar", "META-INF/glassfish-ejb-jar.xml"))
                .contains("${ENV=MQ_LP_ORDER_FACTORY_PORT}");
    }

    @Test
    void beansOfOneNameKeepTheirOwnAddressesAndQueues() throws IOException {
        input.migrate(input.write("a.ear", zip(
                "east.jar", BeanStyle.ANNOTATION.jar(IBM, "hostName=${east.host} destination=${east.queue}"),
                "west.jar", BeanStyle.ANNOTATION.jar(IBM, "hostName=${west.host} destination=${west.queue}"))));

        assertThat(input.written("secrets.env").lines()).filteredOn(line -> line.matches(".*(HOST|QUEUE)NAME="))
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({ADDRESS + ", Payara WildFly", "hostName=${a} username=${b} password=${c}, Payara WildFly Liberty",
        "messageSelector=${a}, Payara WildFly", "connectionFactoryLookup=java:/jms/shop username=${a}, WildFly",
        "connectionFactoryLookup=java:/jms/shop userName=clerk password=${a}, WildFly"})
    void besideAConfigurationOnlyAnExpressionThatReachesTheAdapterCounts(String properties, String servers)
            throws IOException {
        String report = input.migrate(wildFly, "--target=jakarta", "--ear",
                jar(BeanStyle.ANNOTATION, IBM, "destination=IN " + properties));

        assertThat(String.join(" ", input.runsOn())).as(report).isEqualTo(servers);
    }

    @ParameterizedTest
    @EnumSource
    void theListenersTypeIsHarmlessAndTheUserIsCarriedOver(BeanStyle style) throws IOException {
        input.migrate(jar(style, IBM, "messagingType=javax.jms.MessageListener username=clerk"));

        assertThat(input.results()).isEqualTo(CLEAN);
        assertThat(input.written("payara.sh")).contains("userName=clerk").doesNotContain("MQ_USER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"destinationLookup", "useJNDI=true destination"})
    void jndiNamesThatDifferOnlyInTheirDefaultsStayTwoQueues(String property) throws IOException {
        input.migrate(input.write("a.ear", zip(
                "east.jar", BeanStyle.ANNOTATION.jar(IBM, property + "=${queue:java:/jms/east}"),
                "west.jar", BeanStyle.ANNOTATION.jar(IBM, property + "=${queue:java:/jms/west}"))));

        assertThat(input.written("secrets.env").lines()).filteredOn(line -> line.endsWith("QUEUENAME=")).hasSize(2);
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @Test
    void besideAConfigurationAnUnknownUseOfJndiIsNotClean() throws IOException {
        String report = input.migrate(wildFly, "--target=jakarta", "--ear",
                jar(BeanStyle.ANNOTATION, IBM, "destination=IN useJNDI=${mq.jndi}"));

        assertThat(input.runsOn()).as(report).doesNotContain("Payara");
    }

    @ParameterizedTest
    @CsvSource({"WAS_EndpointInitialState=INACTIVE, Failures=20.*initialState=STOPPED",
        "was_failureDeliveryCount=3, Failures=3"})
    void aBeansOwnLimitLeavesItsSettingsForWebSphereInForce(String property, String expected) throws IOException {
        assertThat(input.migrate(jar(BeanStyle.ANNOTATION, "", "maxSequentialDeliveryFailures=20 " + property)))
                .containsPattern("port Order: .*" + expected);
    }

    @ParameterizedTest
    @ValueSource(classes = {NeverCommits.class, NeverAcknowledges.class, CommitsOnlyRows.class})
    void codeThatReliesOnAnIgnoredSessionModeIsNotClean(Class<?> code) throws IOException {
        assertThat(migrateBeside(IBM, zip(code))).contains("neither commits nor acknowledges");
        assertThat(input.runsOn()).isEmpty();

        migrateBeside("", zip(code));
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @ValueSource(classes = {Commits.class, Acknowledges.class, AsksForNothing.class, InContainerTransaction.class})
    void codeThatSettlesItsSessionsOrNeedNotIsClean(Class<?> code) throws IOException {
        assertThat(migrateBeside(IBM, zip(code))).doesNotContain("neither commits nor acknowledges");
        assertThat(input.runsOn()).hasSize(3);
    }

    private String migrateBeside(String adapter, byte[] library) throws IOException {
        return input.migrate(input.write("a.ear", zip("orders.jar",
                BeanStyle.ANNOTATION.jar(adapter, "destination=IN"), "lib/sender.jar", library)));
    }
}
