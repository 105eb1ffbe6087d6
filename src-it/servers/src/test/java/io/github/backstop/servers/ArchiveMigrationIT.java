// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQQueue;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.migration.MigrateCommand;
import io.github.backstop.servers.migrated.CopyBean;
import io.github.backstop.servers.migrated.DefaultFactoryBean;
import io.github.backstop.servers.migrated.HostBean;
import io.github.backstop.servers.migrated.jboss.Lookup;
import io.github.backstop.servers.migrated.jboss.Named;
import io.github.backstop.servers.migrated.jboss.Patient;
import io.github.backstop.servers.migrated.jboss.Plain;
import io.github.backstop.servers.migrated.jboss.PrintingListener;
import io.github.backstop.servers.migrated.jboss.Spelling;
import io.github.backstop.servers.migrated.jboss.Starter;
import io.github.backstop.servers.migrated.jboss.Variables;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Archives from other servers are migrated alone, and installed with only the steps in their reports. */
@Tag("tools")
class ArchiveMigrationIT {
    private static final String OUTPUT = "out/copy/";
    private static final String DEPLOYMENTS = Stream.of("copy.jar", "reply.war", "jboss.jar", "shop.jar", "host.war")
            .map(name -> "deploy " + OUTPUT + "apps/" + name + "\n").collect(Collectors.joining());
    private static final String BEANS = "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0' "
            + "bean-discovery-mode='annotated'/>";
    /** Payara adds these only to a domain without a jms-service, which the tests' domain needs to stay on loopback. */
    private static final String PAYARA_DEFAULT = """
            create-connector-connection-pool --raname jmsra --connectiondefinition jakarta.jms.ConnectionFactory own
            create-connector-resource --poolname own jms/__defaultConnectionFactory
            """;
    /** Each bean from JBoss reads the queue of its own name. */
    private static final List<Class<?>> JBOSS_BEANS =
            List.of(Plain.class, Patient.class, Named.class, Lookup.class, Spelling.class);
    /** Liberty would need an edit of the first, and a database for the second. */
    private static final List<Class<?>> SHOP_BEANS = List.of(Variables.class, Starter.class);
    /** WildFly comes with it. */
    private static final String DATA_SOURCE = "jboss/datasources/ExampleDS";
    private static final List<String> ORDERS = IntStream.range(0, 30).mapToObj(i -> "order " + i).toList();

    private final List<String> poisonedQueues = new ArrayList<>();
    private final List<ClientEar> clients = new ArrayList<>(List.of(ClientEar.UNBOUND, ClientEar.ANNOTATED));
    private ClientQueues queues;
    private Site site;

    @BeforeEach
    void prepare() throws IOException {
        queues = new ClientQueues("QM1", Stream.of("REQUESTS", "REPLIES", "ORDERS", "COPIES", "TEXTS", "HOST")
                .map(name -> "DEFINE QLOCAL(" + name + ")\n").collect(Collectors.joining()));
        site = Site.prepare("ArchiveMigrationIT", "", queues.port(), List.of());
        site.write("""
                MQ_HOST=127.0.0.1
                MQ_PORT=%1$d
                MQ_CHANNEL=SYSTEM.DEF.SVRCONN
                MQ_QUEUE_MANAGER=QM1
                MQ_USER=app
                MQ_PASSWORD=unchecked
                MQ_LP_VARIABLES_FACTORY_HOSTNAME=127.0.0.1
                MQ_LP_VARIABLES_FACTORY_PORT=%1$d
                MQ_LP_VARIABLES_FACTORY_CHANNEL=SYSTEM.DEF.SVRCONN
                MQ_LP_VARIABLES_FACTORY_QUEUEMANAGER=QM1
                MQ_LP_NAMED_FACTORY_HOSTNAME=127.0.0.1
                MQ_JMS_NAMED_BASEQUEUENAME=Named
                MQ_JMS_LOOKUP_BASEQUEUENAME=Lookup
                MQ_QUEUE_HOST=HOST
                """.formatted(queues.port()), "server.env");
        queues.mqsc("DEFINE QLOCAL(TEXTS.BACKOUT)\nALTER QLOCAL(TEXTS) BOQNAME(TEXTS.BACKOUT)");
        queues.send("ORDERS?priority=9", List.of("for another bean"));
        queues.send("ORDERS", ORDERS);
        queues.send("REQUESTS", List.of("request"));
    }

    private void migrate(Path... others) throws IOException, URISyntaxException {
        Path jboss = withMessagesWaiting(JBOSS_BEANS).write(site.directory().resolve("jboss.jar"));
        Path host = new Archive().classes("WEB-INF/classes/", HostBean.class).libraries("WEB-INF/lib/", MQQueue.class)
                .write(site.directory().resolve("host.war"));
        List<Path> archives = new ArrayList<>(List.of(replyWar(), jboss, host));
        for (ClientEar ear : clients) {
            archives.add(ear.write(site.directory()));
        }
        assertThat(new CommandLine(new MigrateCommand()).execute(Stream.concat(
                Stream.of(copyJar().toString(), site.directory().resolve("out").toString()),
                Stream.concat(archives.stream(), Stream.of(others)).map(archive -> "--ear=" + archive))
                .toArray(String[]::new))).as("two EARs cannot start on Payara").isOne();
        assertThat(output("report.txt")).contains("BSTP2400I copy.jar runs on Payara, WildFly, Liberty",
                        "BSTP2400I host.war runs on Payara, WildFly, Liberty", "targetClient and CCSID",
                        "unbound.ear runs on WildFly, Liberty", "annotated.ear runs on WildFly, Liberty",
                        "BSTP2400I jboss.jar runs on Payara, WildFly, Liberty")
                .doesNotContain("BSTP2400I reply.war").doesNotContainPattern("reply.war .*cannot start");
    }

    private void migrateWithShop() throws IOException, URISyntaxException {
        migrate(withMessagesWaiting(SHOP_BEANS)
                .text("META-INF/persistence.xml", BeanDescriptors.persistence("java:" + DATA_SOURCE))
                .write(site.directory().resolve("shop.jar")));
        assertThat(output("report.txt")).doesNotContain("shop.jar fails on").containsPattern(
                "shop.jar needs these changes on Payara, WildFly, Liberty: .*\n.* needs the resource " + DATA_SOURCE
                        + "\\. .*\n(  - \\w+ on Liberty, .*\n)*BSTP");
    }

    /** Returns an archive of the beans, and gives each a queue with a bad and a good message. */
    private Archive withMessagesWaiting(List<Class<?>> beans) throws IOException {
        Archive archive = new Archive().classes("", PrintingListener.class);
        for (Class<?> bean : beans) {
            archive.classes("", bean);
            queues.mqsc("""
                    DEFINE QLOCAL('%1$s') BOTHRESH(3) BOQNAME('%1$s.BACKOUT')
                    DEFINE QLOCAL('%1$s.BACKOUT')
                    """.formatted(bean.getSimpleName()));
            queues.send(bean.getSimpleName(), List.of("bad", "good"));
            poisonedQueues.add(bean.getSimpleName());
        }
        return archive;
    }

    @AfterEach
    void stop() {
        queues.close();
    }

    @Test
    void onPayara() throws Exception {
        clients.addAll(ClientEar.variants());
        migrateWithShop();
        Payara payara = new Payara();
        try (ServerProcess server = payara.launch(site)) {
            payara.configure(site, site.write(PAYARA_DEFAULT + "deploy backstop.rar\n"
                    + (output("payara.sh") + step("Payara")).lines().filter(line -> line.startsWith("asadmin "))
                            .map(line -> line.substring("asadmin ".length()) + "\n")
                            .collect(Collectors.joining())
                    + "create-jdbc-resource --connectionpoolid H2Pool " + DATA_SOURCE + "\n"
                    + "create-system-properties " + textProperty() + "\n"
                    + "set resources.admin-object-resource.jms/host.property.targetClient=MQ\n"
                    + "set resources.admin-object-resource.jms/host.property.CCSID=500\n"
                    + "restart-domain --domaindir " + site.directory().resolve("domains") + " domain1\n",
                    "install.asadmin"));
            // Payara accepts a deployment while it is still loading the adapter, and then fails it.
            server.awaitOutput("Loading application backstop done");
            payara.configure(site, site.write(DEPLOYMENTS, "deploy.asadmin"));
            assertRoutes(server);
            assertPoisonMoves(server);
            assertHostGetsItsBytes(server);
            assertMoveKeepsSapHeader(server);
            assertClientVerdicts(payara);
        }
    }

    @Test
    void onWildFly() throws Exception {
        migrateWithShop();
        WildFly wildFly = new WildFly();
        try (ServerProcess server = wildFly.launch(site)) {
            wildFly.configure(site, site.write("deploy backstop.rar\n" + output("wildfly.cli") + step("WildFly")
                    + "\nreload\n" + DEPLOYMENTS + clientDeployments(), "install.cli"));
            assertRoutes(server);
            assertPoisonMoves(server);
        }
    }

    @Test
    void onLiberty() throws Exception {
        migrate();
        site.write(output("liberty-server.xml").replace("id=\"jms/defaultFactory\"", step("Liberty"))
                .replaceFirst("baseQueueName=\"[^\"]*MQ_QUEUE_HOST", "targetClient='MQ' CCSID='500' $0"),
                Liberty.SERVER + "server.xml");
        site.write(textProperty(), Liberty.SERVER + "bootstrap.properties");
        site.move(OUTPUT + "apps", Liberty.SERVER + "apps");
        Stream.of("server.env", "backstop.rar").forEach(file -> site.move(file, Liberty.SERVER + file));
        site.write("<server><httpEndpoint id='defaultHttpEndpoint' httpPort='-1' httpsPort='-1'/></server>",
                Liberty.SERVER + "configDropins/defaults/site.xml");
        try (ServerProcess server = new Liberty().launch(site)) {
            assertRoutes(server);
            assertPoisonMoves(server);
            assertHostGetsItsBytes(server);
            assertMoveKeepsSapHeader(server);
            clients.forEach(ear -> server.awaitOutput("Application " + ear.name() + " started"));
        }
    }

    private String textProperty() throws IOException {
        return Pattern.compile("BSTP2420I .* system property (\\S+)").matcher(output("report.txt")).results()
                .findFirst().orElseThrow().group(1);
    }

    private void assertHostGetsItsBytes(ServerProcess server) {
        queues.send("TEXTS", List.of("ok", "5 €", "да"));
        queues.sendRaw("TEXTS", "MQSTR", "Müller".getBytes(StandardCharsets.ISO_8859_1));
        await().untilAsserted(() -> assertThat(queues.depth("HOST")).as(server::output).isEqualTo(4));
        assertThat(queues.data("HOST", Charset.forName("IBM500"))).map(text -> text.replace('\u001a', '?'))
                .containsExactlyInAnyOrder("ok", "5 ?", "??", "M?ller");
    }

    /** The bean refuses a body that is no text, which stops its port. */
    private void assertMoveKeepsSapHeader(ServerProcess server) throws Exception {
        byte[] idoc = StructureOutput.create(ByteOrder.BIG_ENDIAN, StandardCharsets.UTF_8).text("SAPH", 4).int32(1)
                .int32(108).int32(273).int32(1208).text("", 8).int32(0).text("100", 76).text("EDI_DC40", 8)
                .toByteArray();
        queues.sendRaw("TEXTS", "MQHSAP", idoc);
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            ServerPort port = ports.port("HostBean");
            await().until(port::state, "STOPPED"::equals);
            port.invoke("handleMessage", "move", "INPUT", port.text("LastFailedMessageId"), "the test");
        }
        assertThat(queues.data("TEXTS.BACKOUT", StandardCharsets.ISO_8859_1))
                .containsExactly(new String(idoc, StandardCharsets.ISO_8859_1));
    }

    private String clientDeployments() {
        return clients.stream().map(ear -> "deploy " + OUTPUT + "apps/" + ear.fileName() + "\n")
                .collect(Collectors.joining());
    }

    private void assertClientVerdicts(Payara payara) throws IOException {
        String answers = payara.multimode(site,
                site.write(clientDeployments() + "list-applications\n", "clients.asadmin"));
        String report = output("report.txt");
        assertThat(answers).contains("JNDI lookup failed", "deployed with name DESTINATION-host-bound.");
        assertThat(clients).as(answers).allSatisfy(ear -> {
            boolean deployed = answers.contains("deployed with name " + ear.name() + ".");
            String verdict = deployed ? " runs on Payara" : " needs these changes on Payara: it cannot start";
            assertThat(report.lines().filter(line -> line.contains(" " + ear.fileName() + " ")))
                    .anySatisfy(line -> assertThat(line).contains(verdict));
        });
    }

    private void assertRoutes(ServerProcess server) throws Exception {
        await().untilAsserted(() -> assertThat(queues.depth("REPLIES")).as(server::output).isEqualTo(5));
        await().untilAsserted(() -> assertThat(queues.texts("REPLIES"))
                .containsExactlyInAnyOrder("bare", "named", "resource", "mapped", "code"));
        await().untilAsserted(() -> assertThat(queues.texts("COPIES")).isEqualTo(ORDERS));
        assertThat(queues.texts("ORDERS")).containsExactly("for another bean");
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            ServerPort news = ports.port("News");
            await().until(news::state, "STARTED"::equals);
            news.stop();
            await().until(news::state, "STOPPED"::equals);
            queues.publish("news", "during the stop");
            news.start();
            await().untilAsserted(() -> assertThat(queues.texts("COPIES")).containsOnlyOnce("during the stop"));
        }
    }

    private void assertPoisonMoves(ServerProcess server) {
        for (String bean : poisonedQueues) {
            await().untilAsserted(() -> assertThat(queues.texts(bean + ".BACKOUT")).as(server::output)
                    .containsExactly("bad"));
            queues.send(bean, List.of("later"));
            await().until(() -> queues.depth(bean) == 0);
            await().untilAsserted(() -> assertThat(Pattern.compile("/" + bean + " delivered (\\w+)")
                    .matcher(server.output()).results().map(found -> found.group(1))).as(bean)
                    .containsExactlyInAnyOrder("bad", "bad", "bad", "good", "later"));
        }
    }

    private String output(String file) throws IOException {
        return Files.readString(site.directory().resolve(OUTPUT + file));
    }

    private String step(String server) throws IOException {
        return Pattern.compile("on " + server + ", .*default connection factory.*`(.*)`").matcher(output("report.txt"))
                .results().findFirst().orElseThrow().group(1);
    }

    private Path copyJar() throws IOException {
        return new Archive().classes("", CopyBean.class).text("META-INF/beans.xml", BEANS)
                .text("META-INF/ejb-jar.xml", "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>"
                        + "<enterprise-beans>" + declaration("Orders", "Queue") + declaration("News", "Topic")
                        + "</enterprise-beans></ejb-jar>")
                .text("META-INF/glassfish-ejb-jar.xml", "<glassfish-ejb-jar><enterprise-beans>"
                        + binding("Orders", "destination=ORDERS", "messageSelector=JMSPriority = 4", "maxPoolDepth=1")
                        + binding("News", "destination=news", "subscriptionDurability=Durable", "clientId=shop",
                                "subscriptionName=all") + "</enterprise-beans></glassfish-ejb-jar>")
                .write(site.directory().resolve("copy.jar"));
    }

    private static String declaration(String bean, String type) {
        return """
                <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>
                  <message-destination-type>jakarta.jms.%s</message-destination-type>
                </message-driven>""".formatted(bean, CopyBean.class.getName(), type);
    }

    private static String binding(String bean, String... properties) {
        return """
                <ejb><ejb-name>%s</ejb-name><mdb-resource-adapter><resource-adapter-mid>wmq.jmsra</resource-adapter-mid>
                <activation-config>%s</activation-config></mdb-resource-adapter></ejb>""".formatted(bean,
                Stream.of(properties).map(pair -> pair.split("=", 2))
                        .map(pair -> "<%1$s><%1$s-name>%2$s</%1$s-name><%1$s-value>%3$s</%1$s-value></%1$s>"
                                .formatted("activation-config-property", pair[0], pair[1]))
                        .collect(Collectors.joining()));
    }

    private Path replyWar() throws IOException {
        return new Archive().classes("WEB-INF/classes/", DefaultFactoryBean.class).text("WEB-INF/beans.xml", BEANS)
                .text("WEB-INF/web.xml", """
                        <web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'><jms-destination>
                          <name>java:app/jms/replies</name><interface-name>jakarta.jms.Queue</interface-name>
                          <resource-adapter>jmsra</resource-adapter><destination-name>REPLIES</destination-name>
                        </jms-destination></web-app>""").write(site.directory().resolve("reply.war"));
    }
}
