// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.InvoicingBean;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The output of {@code --profile production} runs unedited, with a wrapped database and IBM Java's cipher name. */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class ProductionMigrationIT extends PayaraDomain {
    private static final String OUTPUT = "out/n1.s1/";
    private static final String CIPHER = "SSL_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String SERVER = """
            <Server xmlns:xmi="http://www.omg.org/XMI" name="s1">
              <components xmi:type="applicationserver:ApplicationServer">
                <components xmi:type="ejbcontainer:EJBContainer">
                  <services xmi:type="messagelistener:MessageListenerService" enable="true">
                    <listenerPorts name="OrderPort" connectionFactoryJNDIName="jms/cf" destinationJNDIName="jms/orders"
                        maxSessions="2" maxRetries="3" maxMessages="1"/>
                  </services>
                </components>
              </components>
            </Server>""";
    private static final String RESOURCES = """
            <xmi:XMI xmlns:xmi="http://www.omg.org/XMI">
              <JMSProvider name="WebSphere MQ JMS Provider">
                <factories xmi:type="mq:MQQueueConnectionFactory" jndiName="jms/cf" queueManager="QM1" host="127.0.0.1"
                    port="%d" channel="ORDERS.SVRCONN" transportType="CLIENT" sslType="SPECIFIC" sslConfiguration="MQ"
                    sslCipherSuite="%s" sslPeerName="CN=QM1"/>
                <factories xmi:type="mq:MQQueue" jndiName="jms/orders" baseQueueName="ORDERS"/>
              </JMSProvider>
              <JDBCProvider name="Derby" implementationClassName="%s" xa="true">%s
                <factories xmi:type="jdbc:DataSource" jndiName="jdbc/shop"><propertySet>%s</propertySet></factories>
              </JDBCProvider>
            </xmi:XMI>""";

    private ChaosDatabase derby;

    @BeforeEach
    void migrate() throws Exception {
        derby = new ChaosDatabase(DatabaseProduct.DERBY);
        derby.execute("create table invoice (body varchar(200), seconds_left integer)");
        writeCell(shop.site());
        assertThat(shop.run("bin/backstop migrate cell out --ear shop.ear --profile production"))
                .contains("BSTP2400I shop.ear runs on Payara").doesNotContain("BSTP6701W");
        assertThat(shop.file(OUTPUT + "payara.sh")).content().contains(CIPHER, "CompletingXADataSource");
        shop.run("cp deploy/backstop.rar deploy/backstop-no-rar.ear deploy/postgresql.jar operator.password " + OUTPUT);
        shop.site().write(Files.readString(shop.file(OUTPUT + "secrets.env"))
                .replaceAll("MQ_(KEYS|TRUST)_PASSWORD=", "$0" + OrderBackend.STORE_PASSWORD)
                .replaceAll("MQ_JDBC_SHOP_PASSWORD=", "$0" + DatabaseServer.PASSWORD)
                .replace("MQ_KEYS_FILE=", "MQ_KEYS_FILE=" + shop.file("orders.p12"))
                .replace("MQ_TRUST_FILE=", "MQ_TRUST_FILE=" + shop.file("trust.p12")), "server.env");
        shop.run("env | sed -n 's/^DB_/JOURNAL_/p' >> server.env");
        shop.queues().mqsc("DELETE QLOCAL(ORDERS.TRASH)"); // the guide's script has defined it for the same queue
        shop.queues().mqsc(Files.readString(shop.file(OUTPUT + "production.mqsc")) + """
                ALTER CHANNEL(ORDERS.SVRCONN) CHLTYPE(SVRCONN) SSLCIPH(ECDHE_ECDSA_AES_128_GCM_SHA256)
                """);
    }

    private void writeCell(Site site) throws IOException {
        String classPath = ChaosDatabase.copyLibraries(site, DatabaseProduct.DERBY).stream()
                .filter(jar -> jar.startsWith("derby")).map(jar -> "<classpath>" + shop.file(jar) + "</classpath>")
                .collect(Collectors.joining());
        String properties = ProbeResource.format("serverName=127.0.0.1 portNumber=" + derby.port() + " databaseName="
                + DatabaseProduct.DERBY.databaseName + " user=" + DatabaseServer.USER + " password=old loginTimeout=90 "
                + "retrieveMessageText=true clearSQLWarningsOnConnectionCleanup=false",
                "<resourceProperties name='%s' value='%s'/>", "");
        site.write(SERVER, "cell/nodes/n1/servers/s1/server.xml");
        site.write(RESOURCES.formatted(site.mqPort(), CIPHER, DatabaseProduct.DERBY.xaClass, classPath, properties),
                "cell/resources.xml");
        site.copy(Path.of("src/test/resources/migration/cell/security.xml"), "cell/security.xml");
        new Archive().file("", new Archive().classes("", InvoicingBean.class).text("META-INF/ibm-ejb-jar-bnd.xml", """
                <ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
                  <message-driven name="InvoicingBean"><listener-port name="OrderPort"/></message-driven>
                </ejb-jar-bnd>""").write(shop.file("invoices.jar"))).write(shop.file("shop.ear"));
    }

    @AfterEach
    void stopDatabase() throws Exception {
        derby.close();
    }

    @Test
    @Tag("tools")
    void onOneServer() throws Exception {
        ServerProcess server = startDomain();
        try (server) {
            Stream.of("asadmin deploy --name backstop backstop.rar", "sh payara.sh", "sh payara-console.sh",
                    "asadmin create-file-user --groups backstop-operator operator", "asadmin restart-domain")
                    .forEach(this::inOutput);
            // Payara accepts a deployment while it is still loading the adapter, and then fails it.
            server.awaitOutput("Loading application backstop done");
            inOutput("asadmin deploy apps/shop.ear");

            booksEachMessageOnce();
            assertThat(shop.console(payara.httpPort()).run("check")).contains("Passed:", "for 1 port");
        }
    }

    @Test
    @Tag("domains")
    void onADeploymentGroup() throws Exception {
        ServerProcess administration = startDomain();
        try (administration) {
            int http = httpPorts.get(0);
            // one instance shows what the group gives each
            shop.page(DOMAINS, "Install a migrated application").stream().filter(line -> !line.endsWith(NAMES.get(1)))
                    .forEach(line -> inOutput(line.replace("21000", String.valueOf(http - 80))));

            // Payara reports the start before it has loaded the applications.
            await().atMost(Duration.ofMinutes(10)).until(() -> shop.queues().openInputCount("ORDERS") > 0);
            await().pollInterval(Duration.ofSeconds(1)).ignoreExceptions().untilAsserted(() ->
                    assertThat(shop.console(http).get("api/fleet/ports").body()).contains("\"started\":1"));
            assertThat(ListeningSockets.of(instances())).allMatch(ListeningSockets::isLoopback, "loopback");
            booksEachMessageOnce();
            assertThat(shop.console(http).run("check --fleet")).contains("Passed:", "for 1 port", NAMES.get(0));
            assertThat(shop.database().query("select tablename from pg_tables where tableowner = 'shop'"))
                    .as("the shared journal").isNotEmpty();
        }
    }

    private void inOutput(String command) {
        shop.run("cd " + OUTPUT + "; export AS_ADMIN_PASSWORDFILE=operator.password; " + command);
    }

    private void booksEachMessageOnce() {
        List<String> orders = IntStream.range(0, 20).mapToObj(number -> "order " + number).toList();
        shop.queues().send("ORDERS", orders);
        await().untilAsserted(() -> {
            assertThat(shop.queues().depth("ORDERS")).isZero();
            assertThat(derby.inDoubt()).isEmpty();
            assertThat(derby.query("select body from invoice where seconds_left between 1 and 120"))
                    .containsExactlyInAnyOrderElementsOf(orders);
        });
    }
}
