// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.migrated.jboss.Answers;
import io.github.backstop.servers.migrated.jboss.AuditedOrders;
import io.github.backstop.servers.migrated.jboss.ByName;
import io.github.backstop.servers.migrated.jboss.Forward;
import io.github.backstop.servers.migrated.jboss.Older;
import io.github.backstop.servers.migrated.jboss.PrintingListener;
import io.github.backstop.servers.migrated.jboss.Quotes;
import io.github.backstop.servers.migrated.jboss.Refunds;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.TransactionManager;

/** Applications with the habits of old JBoss servers run after the edits that their report asks for, and no others. */
@Tag("tools")
class JBossMigrationIT {
    private static final String OUTPUT = "out/forward/";
    private static final String DEPLOYMENTS = Stream.of("forward.war", "byname.jar", "shop.war")
            .map(name -> "deploy " + OUTPUT + "apps/" + name + "\n").collect(Collectors.joining())
            + "deploy " + OUTPUT + "../desk/apps/desk.jar\n";
    private static final String NO_TRANSACTION = """
            <resource-adapter id="wmq.jakarta.jmsra.rar">
              <archive>wmq.jakarta.jmsra.rar</archive>
              <transaction-support>NoTransaction</transaction-support>
              <connection-definitions>
                <connection-definition jndi-name="java:/jms/Host" pool-name="Host"
                    class-name="com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl">
                  <config-property name="hostName">127.0.0.1</config-property>
                  <config-property name="port">%d</config-property>
                  <config-property name="queueManager">QM1</config-property>
                  <security><application/></security>
                </connection-definition>
              </connection-definitions>
            </resource-adapter>
            """;
    private static final String OLD_WEB_XML = "<!DOCTYPE web-app PUBLIC '-//Sun Microsystems, Inc.//DTD Web "
            + "Application 2.3//EN' 'http://java.sun.com/dtd/web-app_2_3.dtd'><web-app/>";
    private static final String RAISED_WEB_XML = "<web-app xmlns='http://java.sun.com/xml/ns/javaee' version='3.0'/>";
    private static final List<String> REFUNDS = IntStream.range(0, 10).mapToObj(i -> "refund " + i).toList();

    private final ClientQueues queues = new ClientQueues("QM1",
            Stream.of("FORWARD", "STOCK", "COPIES", "BYNAME", "REPLIES", "OLDER", "REFUNDS", "DESK", "ASK", "ANSWER",
                            "QUOTES", "AUDIT")
                    .map("DEFINE QLOCAL(%1$s) BOTHRESH(3) BOQNAME(%1$s.BOQ)\nDEFINE QLOCAL(%1$s.BOQ)\n"::formatted)
                    .collect(Collectors.joining()));
    private Site site = Site.prepare("JBossMigrationIT", "", queues.port(), List.of());

    @BeforeEach
    void prepare() {
        site.write("""
                MQ_HOST=127.0.0.1
                MQ_PORT=%d
                MQ_CHANNEL=SYSTEM.DEF.SVRCONN
                MQ_QUEUE_MANAGER=QM1
                MQ_USER=app
                MQ_PASSWORD=unchecked
                MQ_QUEUE_OLDER=OLDER
                MQ_QUEUE_JBOSS_JMS_REPLIES=REPLIES
                """.formatted(queues.port()), "server.env");
        queues.send("FORWARD", List.of("delivered"));
        queues.send("STOCK", List.of("received"));
        queues.send("BYNAME", List.of("bad"));
        queues.send("OLDER", List.of("bad"));
        queues.send("REFUNDS", REFUNDS);
        queues.send("DESK", List.of("bad"));
    }

    @AfterEach
    void stop() {
        queues.close();
    }

    @Test
    void onPayara() throws Exception {
        migrateAndEdit();
        String commands = (output("payara.sh") + output("../desk/payara.sh")).lines()
                .filter(line -> line.startsWith("asadmin "))
                .map(line -> line.substring("asadmin ".length()) + "\n").collect(Collectors.joining());
        Payara payara = new Payara();
        try (ServerProcess server = payara.launch(site)) {
            payara.configure(site, site.write("deploy backstop.rar\n" + commands + DEPLOYMENTS, "install.asadmin"));
            assertAllRun(server);
        }
    }

    @Test
    void onWildFly() throws Exception {
        migrateAndEdit();
        // both scripts add and activate the ports' adapter
        String commands = output("wildfly.cli").replaceFirst(".*=backstop:activate", "")
                + output("../desk/wildfly.cli").replaceFirst(".*=backstop:add.*", "");
        site.add("backstop-no-rar.ear");
        WildFly wildFly = new WildFly();
        try (ServerProcess server = wildFly.launch(site)) {
            wildFly.addUser(site, "operator", "secret", "backstop-operator");
            wildFly.configure(site, site.write("deploy backstop.rar\n" + commands + output("wildfly-console.cli")
                    + DEPLOYMENTS, "install.cli"));
            assertAllRun(server);
            assertThat(new ConsoleAccess(wildFly.httpPort(), "operator", site.write("secret", "password"))
                    .attempt("check").out()).as("a pool without XA needs no login for recovery")
                    .contains("0 errors and").doesNotContain("NO_RECOVERY_LOGIN", "NO_ANSWER");
        }
    }

    @Test
    void onLiberty() throws Exception {
        migrateAndEdit();
        site.move("out/desk/liberty-server.xml", Liberty.SERVER + "configDropins/overrides/desk.xml");
        site.move("out/desk/apps/desk.jar", OUTPUT + "apps/desk.jar");
        try (ServerProcess server = liberty("backstop.rar")) {
            assertAllRun(server);
        }
    }

    @Test
    void theJavaxEditionCopiesPropertiesToo() throws Exception {
        site = site.with(Edition.JAVAX);
        migrate(Edition.JAVAX.adapt(forwardWar(RAISED_WEB_XML)), "--target=javax");
        try (ServerProcess server = liberty("backstop-javax.rar")) {
            awaitTexts(server, "COPIES", List.of("delivered", "received"));
        }
    }

    private ServerProcess liberty(String adapter) throws IOException {
        site.write(output("liberty-server.xml"), Liberty.SERVER + "server.xml");
        site.move(OUTPUT + "apps", Liberty.SERVER + "apps");
        site.move("server.env", Liberty.SERVER + "server.env");
        site.move("backstop.rar", Liberty.SERVER + adapter);
        site.write("<server><httpEndpoint id='defaultHttpEndpoint' httpPort='-1' httpsPort='-1'/></server>",
                Liberty.SERVER + "configDropins/defaults/site.xml");
        return new Liberty().launch(site);
    }

    private void assertAllRun(ServerProcess server) {
        assertSendsDoNotWaitForTheCommit(server);
        awaitTexts(server, "COPIES", List.of("delivered", "received"));
        for (String queue : List.of("BYNAME", "OLDER")) {
            awaitTexts(server, queue + ".BOQ", List.of("bad"));
            queues.send(queue, List.of("later"));
            server.awaitOutput(queue + " delivered later");
        }
        awaitTexts(server, "REPLIES", List.of("later"));
        awaitTexts(server, "REFUNDS.BOQ", REFUNDS);
    }

    /** The port still rolls the bad order back, although its own factory has no transactions. */
    private void assertSendsDoNotWaitForTheCommit(ServerProcess server) {
        awaitTexts(server, "DESK.BOQ", List.of("bad"));
        assertThat(queues.texts("AUDIT")).containsExactly("bad", "bad", "bad");
        queues.send("DESK", List.of("bolts"));
        awaitTexts(server, "QUOTES", List.of("price of bolts"));
    }

    private void awaitTexts(ServerProcess server, String queue, List<String> texts) {
        await().untilAsserted(() -> assertThat(queues.texts(queue)).as(server::output)
                .containsExactlyInAnyOrderElementsOf(texts));
    }

    private void migrateAndEdit() throws Exception {
        assertThat(migrate(forwardWar(OLD_WEB_XML), "--ear=" + byNameJar("name"))).doesNotContain("runs on Payara")
                .contains("Raise that to 3.0", "Write lookup in place of name");

        Path shop = new Archive().classes("WEB-INF/classes/", Refunds.class, Older.class, PrintingListener.class)
                .libraries("WEB-INF/lib/", JmsTemplate.class, ApplicationContext.class, BeanFactory.class,
                        SpringVersion.class, TransactionManager.class, LogFactory.class, Observation.class,
                        KeyValue.class).write(site.directory().resolve("shop.war"));
        assertThat(migrate(forwardWar(RAISED_WEB_XML), "--ear=" + byNameJar("lookup"), "--ear=" + shop))
                .contains("forward.war runs on Payara, WildFly, Liberty", "byname.jar runs on Payara, WildFly, Liberty")
                .contains("shop.war runs on Payara, WildFly, Liberty");
        migrate(site.write(NO_TRANSACTION.formatted(queues.port()), "old/desk.xml"), "--ear=" + new Archive()
                .classes("", AuditedOrders.class, Quotes.class, Answers.class)
                .write(site.directory().resolve("desk.jar")));
        assertThat(output("../desk/report.txt")).contains("desk.jar runs on Payara, WildFly, Liberty");
    }

    private String migrate(Path archive, String... options) throws IOException {
        Files.deleteIfExists(site.directory().resolve("out/forward/backstop.yaml")); // an edit changes it
        Stream<String> paths = Stream.of(archive, site.directory().resolve("out")).map(Path::toString);
        Migrate.run(Stream.concat(paths, Stream.of(options)).toArray(String[]::new));
        return output("report.txt");
    }

    private String output(String file) throws IOException {
        return Files.readString(site.directory().resolve(OUTPUT + file));
    }

    private Path forwardWar(String webXml) throws IOException {
        return new Archive().classes("WEB-INF/classes/", Forward.class).text("WEB-INF/web.xml", webXml)
                .write(site.directory().resolve("forward.war"));
    }

    /** Replaces the annotation's member "name" among the class's constants, each of which follows its length. */
    private Path byNameJar(String member) throws IOException {
        Path edited = site.directory().resolve("ByName.class");
        try (InputStream in = ByName.class.getResourceAsStream("ByName.class")) {
            Files.writeString(edited, new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace("\4name", (char) member.length() + member), StandardCharsets.ISO_8859_1);
        }
        return new Archive().file(ByName.class.getPackageName().replace('.', '/') + "/", edited)
                .classes("", PrintingListener.class).write(site.directory().resolve("byname.jar"));
    }
}
