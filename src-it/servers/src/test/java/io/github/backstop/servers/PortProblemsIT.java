// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What ports report about faults that each server handles in its own way. Transactions time out after 5 s. */
@Tag("servers")
class PortProblemsIT {

    private final ClientQueues queues = new ClientQueues("QM1", ProblemBeans.PORTS.stream()
            .map(queue -> "DEFINE QLOCAL(" + queue + ")").collect(Collectors.joining("\n")));
    private final Site site = Site.prepare("problems", System.getProperty("servers.client"), queues.port(), List.of());

    @AfterEach
    void close() {
        queues.close();
    }

    @Test
    void onPayara() throws IOException {
        ProblemBeans.write(site, "jdbc/bookings");
        try (ServerProcess server = PayaraMicro.launch(site, site.guide("payara/first-port.asadmin", "micro.asadmin",
                "automatic-recovery=true", "automatic-recovery=false",
                "deploy orders.jar", """
                create-system-properties backstop.recovery.acceptLoss=true
                create-jdbc-connection-pool --datasourceclassname org.h2.jdbcx.JdbcDataSource \
                --restype javax.sql.XADataSource bookings
                set resources.jdbc-connection-pool.bookings.property.URL=jdbc:h2:mem:bookings
                create-jdbc-resource --connectionpoolid bookings jdbc/bookings
                deploy problems.jar"""))) {
            PayaraMicro.awaitStart(server);
            assertThat(server.output()).as("recovery is off").containsOnlyOnce("BSTP0443W");
            try (ServerPorts ports = ServerPorts.of(server.java())) {
                // Payara looks for expired transactions every ten seconds.
                namesEachCause(server, ports, "java:appserver/TransactionManager", 18);
                awaitText(ports.port("FLUSH"), "Reason", "NULL not allowed");
                awaitText(ports.port("SLOW"), "Reason", "cause: transaction timeout");
                for (String broken : List.of("BROKEN", "BROKEN_BMT")) {
                    awaitText(ports.port(broken), "Stalled", "true");
                    assertThat(queues.backoutCounts(broken)).containsExactly(0);
                }
            }
            server.kill(); // a bean still hangs
        }
    }

    @Test
    void onWildFly() throws IOException {
        ProblemBeans.write(site, "java:jboss/datasources/ExampleDS");
        WildFly wildFly = new WildFly();
        try (ServerProcess server = wildFly.launch(site, "-Dejb.resource-adapter-name=backstop.rar")) {
            wildFly.configure(site, site.guide("wildfly/first-port.cli", "problems.cli", "deploy orders.jar",
                    "/subsystem=transactions:write-attribute(name=default-timeout, value=5)\ndeploy problems.jar"));
            try (ServerPorts ports = ServerPorts.of(server.java())) {
                namesEachCause(server, ports, "java:/TransactionManager", 7);
                awaitText(ports.port("SLOW"), "Reason", "cause: transaction timeout");
                awaitText(ports.port("BROKEN"), "Reason", "the price list is missing");
                awaitText(ports.port("BROKEN_BMT"), "Reason", "the price list is missing");
                awaitText(ports.port("HANG"), "Reason", "transaction timeout");
                assertThat(ports.port("HANG").number("Delivered")).isEqualTo(2);
            }
            server.kill();
        }
    }

    @Test
    void onLiberty() throws IOException {
        ProblemBeans.write(site, "jdbc/bookings");
        site.add("h2.jar");
        site.write(ProblemBeans.PORTS.stream()
                .map("<jmsActivationSpec id='problems/%s'><properties.backstop/></jmsActivationSpec>"::formatted)
                .collect(Collectors.joining("", """
                <server>
                  <featureManager><feature>persistence-3.1</feature></featureManager>
                  <transaction totalTranLifetimeTimeout="5s"/>
                  <executor coreThreads="20"/>
                  <dataSource jndiName="jdbc/bookings" type="javax.sql.XADataSource">
                    <jdbcDriver javax.sql.XADataSource="org.h2.jdbcx.JdbcDataSource">
                      <library><file name="%s"/></library>
                    </jdbcDriver>
                    <properties URL="jdbc:h2:mem:bookings"/>
                  </dataSource>
                """.formatted(site.directory().resolve("h2.jar")), "</server>")),
                Liberty.SERVER + "configDropins/overrides/problems.xml");
        site.move("problems.jar", Liberty.SERVER + "apps/problems.jar");
        try (ServerProcess server = new Liberty().start(site, "orders.jar", "problems.jar")) {
            try (ServerPorts ports = ServerPorts.of(server.java())) {
                namesEachCause(server, ports, "com.ibm.tx.jta.TransactionManagerFactory", 7);
                awaitText(ports.port("SLOW"), "Reason", "cause: transaction timeout");
                awaitText(ports.port("BROKEN"), "Stalled", "true");
                awaitText(ports.port("BROKEN"), "Problem", "the price list is missing");
                assertThat(queues.backoutCounts("BROKEN")).containsExactly(0);
                awaitText(ports.port("BROKEN_BMT"), "Reason", "the price list is missing");
            }
            server.kill();
        }
    }

    private void namesEachCause(ServerProcess server, ServerPorts ports, String transactionManager, int slowSeconds) {
        Map.of("BROKEN", "any", "BROKEN_BMT", "any", "FLUSH", "flush", "PREPARE", "prepare " + transactionManager,
                "SLOW", "wait " + slowSeconds, "HANG", "wait 600")
                .forEach((queue, text) -> queues.send(queue, List.of(text)));
        queues.send("GOOD_BMT", List.of("wait 0", "wait 0"));

        awaitText(ports.port("GOOD_BMT"), "Committed", "2");
        awaitText(ports.port("FLUSH"), "Reason", "commit failed before prepare");
        awaitText(ports.port("PREPARE"), "Reason", "prepare refused");
        awaitText(ports.port("SLOW"), "Reason", "1 failed delivery");
        assertThat(ports.port("FLUSH").text("Reason")).containsPattern("the bean returned after \\d+ s");
        assertThat(ports.port("SLOW").text("Reason")).containsPattern("after \\d+ s");
        awaitText(ports.port("HANG"), "Problem", "has been running for");
        server.awaitOutput("BSTP0364W port FLUSH: message ID:");
    }

    private static void awaitText(ServerPort port, String attribute, String text) {
        await().untilAsserted(() -> assertThat(port.text(attribute)).as("%s of %s", attribute, port).contains(text));
    }
}
