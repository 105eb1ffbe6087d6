// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.problems.Booking;
import io.github.backstop.servers.problems.TroubleBean;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mistakes whose findings depend on how Liberty configures an adapter, and the remedies that they give. */
@Tag("servers")
class LibertyCheckIT {
    private static final String PASSWORD = UUID.randomUUID().toString();
    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>enterpriseBeansLite-4.0</feature><feature>mdb-4.0</feature><feature>connectors-2.1</feature>
                <feature>messaging-3.1</feature><feature>restfulWS-3.1</feature><feature>appSecurity-5.0</feature>
                <feature>jsonp-2.1</feature><feature>persistence-3.1</feature>
              </featureManager>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%1$d" httpsPort="-1"/>
              <applicationManager startTimeout="5m"/>
              <executor coreThreads="20"/>
              <basicRegistry>
                <user name="operator" password="%2$s"/><group name="backstop-operator"><member name="operator"/></group>
              </basicRegistry>
              <resourceAdapter id="mq" location="%3$s/backstop.rar">
                <properties.mq hostName="127.0.0.1" port="%4$d" profile="production" userName="orders" password="pw"/>
              </resourceAdapter>
              <dataSource jndiName="jdbc/shop" type="javax.sql.XADataSource">
                <jdbcDriver javax.sql.XADataSource="io.github.backstop.postgresql.BackstopXADataSource">
                  <library><fileset dir="%3$s" includes="postgresql.jar,backstop-postgresql.jar"/></library>
                </jdbcDriver>
                <properties.postgresql serverName="127.0.0.1" portNumber="%5$d" databaseName="postgres" user="shop"
                                       socketTimeout="60"/>
              </dataSource>
              <jmsActivationSpec id="shop/Plain"><properties.mq profile="none"/></jmsActivationSpec>
              <jmsActivationSpec id="shop/Billing"><properties.mq userName="billing"/></jmsActivationSpec>
              <jmsActivationSpec id="shop/File"><properties.mq passwordFile="%3$s/password"/></jmsActivationSpec>
              <jmsActivationSpec id="shop/Refused"><properties.mq/></jmsActivationSpec>
              <jmsActivationSpec id="jpa/Flush">
                <properties.mq listenerPort="FLUSH" queueName="FLUSH"/>
              </jmsActivationSpec>
              <application location="%3$s/backstop-no-rar.ear"/>
              <application type="ejb" location="%3$s/shop.jar"/>
              <application type="ejb" location="%3$s/jpa.jar"/>
              <include location="objects.xml"/>
            </server>
            """;
    private static final String OBJECTS = """
            <server>
              <adminObject id="plain" jndiName="lp/plain"><properties.mq %s/></adminObject>
              <adminObject id="refused" jndiName="lp/refused"><properties.mq retryFor="%s"/></adminObject>
              <jmsConnectionFactory id="billing" jndiName="jms/billing"><properties.mq %s/></jmsConnectionFactory>
              %s
            </server>
            """;
    private static final String MISSPELT = """
            <jmsQueue jndiName="jms/in"><properties.mq baseQueueName="IN" targetClint="MQ" CCSID="1208"/></jmsQueue>
            <jmsTopic id="news"><properties.mq baseTopicName="news" colour="red"/></jmsTopic>
            <jmsQueueConnectionFactory jndiName="jms/old"><properties.mq chanel="A"/></jmsQueueConnectionFactory>""";
    private static final String OWN_DEFAULT = """
            <dataSource id="DefaultDataSource" type="javax.sql.DataSource">
              <jdbcDriver><library><file name="%s/postgresql.jar"/></library></jdbcDriver><properties.postgresql/>
            </dataSource>""";

    @Test
    void eachMistakeIsNamedUntilItsRemedyIsApplied() throws Exception {
        try (ChaosDatabase database = new ChaosDatabase(); ClientQueues queues = new ClientQueues("QM1",
                "DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(IN) BOQNAME(BOQ)\nDEFINE QLOCAL(FLUSH) BOQNAME(BOQ)")) {
            database.execute("create user shop superuser nologin; alter table booking add customer text not null");
            Site site = Site.prepare("LibertyCheckIT", "", queues.port(), List.of());
            int http = FreePorts.one();
            writeArchives(site);
            site.write(SERVER.formatted(http, PASSWORD, site.directory(), queues.port(), database.port()),
                    Liberty.SERVER + "server.xml");
            site.write(OBJECTS.formatted("poisonException='a.B' keep-order='true' RECOVERYinterval='17'", "30m",
                    "cipher='A'", MISSPELT), Liberty.SERVER + "objects.xml");
            ConsoleAccess console = new ConsoleAccess(http, "operator", site.write(PASSWORD, "password"));
            String corrected = OBJECTS.formatted("profile='none'", "1800", "userName='billing'",
                    OWN_DEFAULT.formatted(site.directory()) + "%s");
            queues.send("FLUSH", List.of("flush"));
            try (ServerProcess server = new Liberty().launch(site)) {
                String before = awaitReport(console, report -> report.contains("its last login failed"));
                site.write(before, "check.txt");
                assertThat(console.run("show PLAIN")).as("Liberty ignores case")
                        .containsPattern("recoveryInterval\\W+17");

                database.execute("alter user shop login");
                server.awaitOutput("violates not-null constraint");
                database.execute("alter table booking alter customer drop not null");
                await().until(() -> database.rows().size() == 1);

                assertSoftly(all -> {
                    all.assertThat(before).contains("WARNING DATABASE_LOGIN_REFUSED", "ERROR REFUSED, port REFUSED",
                            "ERROR NO_RECOVERY_AT_START",
                            "the profile of bean shop#shop.jar#Plain", "of adapter mq to lp/plain",
                            "the userName of bean shop#shop.jar#Billing", "of adapter mq to jms/billing");
                    all.assertThat(before.lines().filter(line -> line.contains("has no property"))).hasSize(6);
                    all.assertThat(before).contains("PROPERTY_DROPPED, administered object lp/plain",
                            "rename it to poisonExceptions", "rename it to keepOrder", "rename it to targetClient",
                            "administered object news", "no property colour", "no property cipher",
                            "rename it to channel");
                    all.assertThat(before).doesNotContain("DefaultDataSource", "profile=production", "passwordFile");
                    all.assertThat(server.output().lines().filter(line -> line.contains("BSTP0114E"))).isEmpty();
                });

                site.write(corrected.formatted(""), Liberty.SERVER + "objects.xml");
                assertThat(awaitReport(console, report -> report.contains("for 5 ports")
                        && report.contains("data source DefaultDataSource") && !report.contains("ERROR REFUSED")
                        && !report.contains("BEAN_VALUE_OVERRIDDEN") && !report.contains("NOT_DELIVERING")))
                        .doesNotContain("DATABASE_LOGIN_REFUSED", "PROPERTY_DROPPED");
                queues.send("IN", List.of("good"));
                await().until(() -> queues.depth("IN") == 0);
            }

            // A running Liberty that gets this element restarts the adapter, and does not bind its objects again.
            site.write(corrected.formatted("<transaction recoverOnStartup='true'/>"), Liberty.SERVER + "objects.xml");
            try (ServerProcess server = new Liberty().launch(site)) {
                assertThat(awaitReport(console, report -> report.contains("for 5 ports")))
                        .doesNotContain("NO_RECOVERY_AT_START");
            }
        }
    }

    private static String awaitReport(ConsoleAccess console, Predicate<String> expected) {
        return await().pollInterval(Duration.ofSeconds(2)).until(() -> console.attempt("check").out(), expected);
    }

    private static void writeArchives(Site site) throws IOException {
        site.add("backstop-no-rar.ear");
        ChaosDatabase.copyLibraries(site);
        new ReaderModule("shop", Map.of("File", "queueName=IN listenerPort=FILE",
                "Plain", "queueName=IN listenerPort=PLAIN listenerPortJndi=lp/plain",
                "Refused", "queueName=IN listenerPort=REFUSED listenerPortJndi=lp/refused",
                "Billing", "queueName=IN listenerPort=BILLING connectionFactoryLookup=jms/billing")).write(site);
        new Archive().classes("", TroubleBean.class, Booking.class).text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans><message-driven>
                  <ejb-name>Flush</ejb-name><ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                </message-driven></enterprise-beans></ejb-jar>""".formatted(TroubleBean.class.getName()))
                .text("META-INF/persistence.xml", """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="bookings"><jta-data-source>jdbc/shop</jta-data-source></persistence-unit>
                </persistence>""").write(site.directory().resolve("jpa.jar"));
    }
}
