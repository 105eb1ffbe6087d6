// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.AdapterJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Omits and combines IBM's activation properties. A bean that the adapter would refuse has no clean verdict. */
@Tag("slow")
class AdapterVerdictTest {
    private static final List<String> DESTINATION = pairs("""
            destinationLookup=jms/in destinationLookup=jms/news destinationLookup=java:/jms/news destination=IN
            destination=jms/in destination=java:/jms/news destination=queue:///IN destination=in-queue""");
    private static final List<String> SUBSCRIPTION = pairs("""
            destinationType=javax.jms.Topic destinationType=javax.jms.Queue useJNDI=true useJNDI=false
            subscriptionDurability=Durable subscriptionDurability=Durable subscriptionDurability=NonDurable
            subscriptionDurability=DurableShared subscriptionName=audit sharedSubscription=true sharedSubscription=false
            clientId=shop clientID=shop nonASFTimeout=500 nonASFRollbackEnabled=true maxPoolDepth=1 maxPoolDepth=4
            maxMessages=5 messageRetention=NO connectionFactoryLookup=jms/shop acknowledgeMode=Auto-acknowledge""");
    private static final List<String> CONNECTION = pairs("""
            transportType=BINDINGS transportType=BINDINGS_THEN_CLIENT ccdtURL=file:/table queueManager=QM1
            sslCipherSuite=TLS_AES_128_GCM_SHA256 sslPeerName=CN=QM1 sslFipsRequired=true sslResetCount=40000
            sslSocketFactory=a.Sockets securityExit=a.Exit securityExitInit=data sendExitInit=data providerVersion=6
            connectionNameList=127.0.0.1(1414) arbitraryProperties=MDREAD=YES arbitraryProperties=APPNAME=shop
            arbitraryProperties=XMSC_WMQ_CLIENT_RECONNECT_OPTIONS=1 channel=${channel} maxPoolDepth=${depth:2}""");
    private static final List<String> MODE = pairs("""
            retryFor=60 keepOrder=true outageDetection=true profile=production redeliveryDelay=500 engine=BACKSTOP
            backoutThreshold=3 maximumSessions=3 outagePause=120 stopBeforeDelivery=true nonASFTimeout=500""");
    /** Each is also tried with values that few of them allow. */
    private static final List<String> NAMES = pairs("""
            port channel queueManager connectionNameList ccdtURL transportType applicationName CCSID failIfQuiesce
            shareConvAllowed providerVersion cloneSupport wildcardFormat sendCheckCount targetClientMatching
            headerCompression messageCompression sslCertStores sslFipsRequired sslResetCount arbitraryProperties
            messageBatchSize rescanInterval pollingInterval messageSelection sparseSubscriptions readAheadAllowed
            readAheadClosePolicy brokerVersion cleanupLevel useJNDI destinationType subscriptionDurability
            sharedSubscription acknowledgeMode maxPoolDepth maxMessages startTimeout poolTimeout nonASFTimeout
            nonASFRollbackEnabled receiveConversion receiveCCSID maxSequentialDeliveryFailures messageRetention""");
    private static final List<String> VALUES = List.of("0", "-1", "70000", "YES", "true", "a long text ".repeat(3));
    private static final String LIBERTY = """
            <server><featureManager><feature>wmqJmsClient-2.0</feature></featureManager>
            <jmsQueue id='jms/in' jndiName='jms/in'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
            <jmsTopic id='jms/news' jndiName='jms/news'><properties.wmqJms baseTopicName='news'/></jmsTopic>
            <jmsConnectionFactory jndiName='jms/shop'><properties.wmqJms queueManager='QM1'/></jmsConnectionFactory>
            <jmsActivationSpec id='claims/ClaimBean'><properties.wmqJms %s/></jmsActivationSpec></server>""";
    static final String WILDFLY = """
            @:add(archive=wmq.jmsra.rar)
            @/connection-definitions=shop:add(class-name=ManagedConnectionFactoryImpl, jndi-name=java:/jms/shop)
            @/admin-objects=in:add(class-name=MQQueueProxy, jndi-name=java:/jms/in)
            @/admin-objects=in/config-properties=baseQueueName:add(value=IN)
            @/admin-objects=news:add(class-name=MQTopicProxy, jndi-name=java:/jms/news)
            @/admin-objects=news/config-properties=baseTopicName:add(value=news)
            """.replace("@", "/subsystem=resource-adapters/resource-adapter=wmq.jmsra.rar");

    enum Input { ARCHIVE, PORT, SHARED_PORT, CELL, LIBERTY, WILDFLY }

    @TempDir
    private Path directory;

    private static List<String> pairs(String text) {
        return List.of(text.split("\\s+", -1));
    }

    @ParameterizedTest
    @EnumSource(Input.class)
    void theAdapterAgreesWithTheVerdict(Input input) throws Exception {
        compare(input, new Random(1), 15);
    }

    @Tag("tools")
    @ParameterizedTest
    @EnumSource(Input.class)
    void theAdapterAgreesWithManyMoreVerdicts(Input input) throws Exception {
        compare(input, new Random(2), 250);
    }

    private void compare(Input input, Random random, int rounds) throws Exception {
        List<String> disagreements = new ArrayList<>();
        int clean = 0;
        for (int round = 0; round < rounds; round++) {
            Map<String, String> bean = new TreeMap<>();
            Map<String, String> server = input == Input.CELL || input == Input.LIBERTY ? new TreeMap<>() : bean;
            Stream.of(some(DESTINATION, random.nextInt(8) == 0 ? 0 : 1, random),
                            some(SUBSCRIPTION, random.nextInt(5), random), some(CONNECTION, random.nextInt(3), random),
                            some(NAMES, random.nextInt(3) / 2, random)
                                    .map(name -> name + "=" + VALUES.get(random.nextInt(VALUES.size()))))
                    .flatMap(pairs -> pairs).map(pair -> pair.split("=", 2))
                    .forEach(pair -> (random.nextBoolean() ? bean : server).put(pair[0], pair[1]));
            some(MODE, random.nextInt(5) / 2, random).map(pair -> pair.split("=", 2))
                    .forEach(pair -> bean.put(pair[0], pair[1]));
            ServerPlan plan = Planner.of(read(input, directory.resolve("" + round), bean, server), Namespace.JAKARTA,
                    random.nextBoolean()).get(0);
            assertThat(plan.verdicts()).hasSize(3);
            for (Verdict verdict : plan.verdicts()) {
                List<AdapterJudge.Refusal> refusals = AdapterJudge.refusals(plan, verdict.server());
                boolean blamesAdapter = verdict.changes().toString().contains("but the adapter");
                if (refusals.isEmpty() ? blamesAdapter : verdict.result() != Verdict.Result.CANNOT_START) {
                    disagreements.add(List.of(verdict.server(), bean, server, refusals, verdict.changes()) + "\n");
                    break;
                }
                clean += verdict.runs() ? 1 : 0;
            }
        }
        assertThat(disagreements).isEmpty();
        assertThat(clean).as("clean verdicts").isGreaterThan(rounds / 10);
    }

    private static Stream<String> some(List<String> choices, int count, Random random) {
        return random.ints(count, 0, choices.size()).mapToObj(choices::get);
    }

    private static Cell read(Input input, Path directory, Map<String, String> bean, Map<String, String> server)
            throws Exception {
        TestInput files = new TestInput(directory);
        String binding = switch (input) {
            case PORT, SHARED_PORT -> TestCell.PORT_BINDING;
            case CELL -> "<jca-adapter activation-spec-binding-name='eis/Claims'/>";
            default -> "";
        };
        byte[] jar = jar(binding, input == Input.SHARED_PORT, each(bean, "%s=%s"));
        Path archive = files.write("claims.ear", TestInput.zip("claims-ejb.jar", jar));
        return switch (input) {
            case ARCHIVE, PORT, SHARED_PORT -> Cell.read(archive);
            case CELL -> Cell.read(new TestCell(directory).specification(each(server, "%s=%s"))
                    .resource("MQQueue", "jndiName='jms/in' baseQueueName='IN'")
                    .resource("MQTopic", "jndiName='jms/news' baseTopicName='news'").profile, List.of(archive));
            case LIBERTY -> Cell.read(files.write("server.xml",
                    LIBERTY.formatted(String.join(" ", each(server, "%s='%s'")))), List.of(archive));
            case WILDFLY -> Cell.read(files.write("setup.cli", WILDFLY), List.of(archive));
        };
    }

    private static String[] each(Map<String, String> properties, String format) {
        return properties.entrySet().stream().map(one -> format.formatted(one.getKey(), one.getValue()))
                .toArray(String[]::new);
    }

    /** @param twoBeans whether a bean without properties has the same binding */
    static byte[] jar(String binding, boolean twoBeans, String... properties) throws IOException {
        String bean = "<message-driven><ejb-name>%s</ejb-name><activation-config>%s</activation-config>"
                + "</message-driven>";
        String bound = "<message-driven name='%s'>" + binding + "</message-driven>";
        String own = Stream.of(properties).map(TestCell::property).collect(Collectors.joining());
        return TestInput.zip("META-INF/ejb-jar.xml", "<ejb-jar version='3.1'><enterprise-beans>"
                        + bean.formatted("ClaimBean", own) + (twoBeans ? bean.formatted("Other", "") : "")
                        + "</enterprise-beans></ejb-jar>",
                "META-INF/ibm-ejb-jar-bnd.xml", "<ejb-jar-bnd>" + bound.formatted("ClaimBean")
                        + (twoBeans ? bound.formatted("Other") : "") + "</ejb-jar-bnd>");
    }
}
