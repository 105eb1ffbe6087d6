// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.migrated.RelayBean;
import io.github.backstop.servers.migrated.VendorBean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Java EE server's configuration of IBM's adapter is migrated. The unconverted bean then behaves as it did there. */
@Tag("tools")
class AdapterMigrationIT {
    private static final String LIBERTY = """
            <server>
              <featureManager>
                <feature>mdb-3.2</feature><feature>wmqJmsClient-2.0</feature><feature>cdi-1.2</feature>
              </featureManager>
              <wmqJmsClient reconnectionRetryCount="3600" reconnectionRetryInterval="5000"/>
              <jmsConnectionFactory jndiName="jms/cf">
                <properties.wmqJms queueManager="QM1" hostName="127.0.0.1" port="%1$d"/>
              </jmsConnectionFactory>
              <jmsQueue id="in" jndiName="jms/in"><properties.wmqJms baseQueueName="IN"/></jmsQueue>
              <jmsQueue jndiName="jms/out"><properties.wmqJms baseQueueName="OUT"/></jmsQueue>
              <jmsActivationSpec id="relay/RelayBean">
                <properties.wmqJms destinationRef="in" queueManager="QM1" hostName="127.0.0.1" port="%1$d"/>
              </jmsActivationSpec>
              <application type="ejb" location="relay.jar"/>
            </server>
            """;
    private static final String WILDFLY = """
            /subsystem=resource-adapters/resource-adapter=wmq:add(archive=wmq.jmsra.rar, \\
                transaction-support=XATransaction)
            cd /subsystem=resource-adapters/resource-adapter=wmq
            ./config-properties=reconnectionRetryCount:add(value=3600)
            ./config-properties=reconnectionRetryInterval:add(value=5000)
            ./connection-definitions=cf:add(jndi-name=java:/jms/cf, \\
                class-name=com.ibm.mq.connector.outbound.ManagedConnectionFactoryImpl)
            ./connection-definitions=cf/config-properties=hostName:add(value=127.0.0.1)
            ./connection-definitions=cf/config-properties=port:add(value=%d)
            ./admin-objects=out:add(jndi-name=java:/jms/out, class-name=com.ibm.mq.connector.outbound.MQQueueProxy)
            ./admin-objects=out/config-properties=baseQueueName:add(value=OUT)
            """;
    private static final String WILDFLY_BINDING = """
            <jboss:ejb-jar xmlns:jboss="http://www.jboss.com/xml/ns/javaee" xmlns="http://xmlns.jcp.org/xml/ns/javaee"
                           xmlns:r="urn:resource-adapter-binding" version="3.2">
              <enterprise-beans><message-driven>
                <ejb-name>RelayBean</ejb-name><activation-config>%s</activation-config>
              </message-driven></enterprise-beans>
              <assembly-descriptor><r:resource-adapter-binding>
                <ejb-name>*</ejb-name><r:resource-adapter-name>wmq.jmsra.rar</r:resource-adapter-name>
              </r:resource-adapter-binding></assembly-descriptor>
            </jboss:ejb-jar>
            """;

    private final ClientQueues queues = new ClientQueues("QM1", """
            DEFINE QLOCAL(IN) BOTHRESH(4) BOQNAME(BACKOUT)
            DEFINE QLOCAL(OUT)
            DEFINE QLOCAL(BACKOUT)
            """);
    private final Site site = Site.prepare("AdapterMigrationIT", "", queues.port(), List.of()).with(Edition.JAVAX);

    @AfterEach
    void close() {
        queues.close();
    }

    @Test
    void liberty() throws Exception {
        String output = migrate(site.write(LIBERTY.formatted(queues.port()), "old/server.xml"),
                new Archive().classes("", RelayBean.class));
        site.move(output + "liberty-server.xml", Liberty.SERVER + "server.xml");
        site.move(output + "apps", Liberty.SERVER + "apps");
        site.move("backstop.rar", Liberty.SERVER + "backstop-javax.rar");

        try (ServerProcess server = new Liberty().launch(site)) {
            behavesAsBefore(server);
        }
    }

    @Test
    void libertysEditedFilesKeepABeanSerialAndShowItIbmsClasses() throws Exception {
        String visibility = "<classloader apiTypeVisibility=\"+third-party\"/>";
        String old = LIBERTY.formatted(queues.port()).replace("RelayBean\"", "VendorBean\" maxEndpoints=\"5\"")
                .replace("relay.jar\"/>", "relay.jar\">" + visibility + "</application>");
        String output = migrate(site.write(old, "old/server.xml"), new Archive().classes("", VendorBean.class));
        assertThat(site.directory().resolve(output + "report.txt")).content()
                .contains("Give the resourceAdapter " + visibility);
        site.write(Files.readString(site.directory().resolve(output + "edited/server.xml"))
                .replace("</resourceAdapter>", visibility + "</resourceAdapter>"), Liberty.SERVER + "server.xml");
        site.move("relay.jar", Liberty.SERVER + "apps/relay.jar");
        site.move("backstop.rar", Liberty.SERVER + "backstop-javax.rar");
        List<String> numbers = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
        queues.send("IN", numbers);

        try (ServerProcess server = new Liberty().launch(site); ServerPorts ports = ServerPorts.of(server.java())) {
            await().untilAsserted(() -> assertThat(queues.texts("OUT")).as(server::output).isEqualTo(numbers));
            assertThat(ports.all()).singleElement().returns("1", port -> port.text("MaximumSessions"));
        }
    }

    @Test
    void wildFly() throws Exception {
        String activation = ProbeResource.format("hostName=127.0.0.1 port=" + queues.port()
                + " destination=IN destinationType=javax.jms.Queue", ProbeBean.PROPERTY, "");
        String output = migrate(site.write(WILDFLY.formatted(queues.port()), "old/mq.cli"),
                new Archive().classes("", RelayBean.class)
                        .text("META-INF/jboss-ejb3.xml", WILDFLY_BINDING.formatted(activation)));
        WildFly wildFly = new WildFly();

        try (ServerProcess server = wildFly.launch(site)) {
            wildFly.configure(site, site.write("deploy backstop.rar\n"
                    + Files.readString(site.directory().resolve(output + "wildfly.cli"))
                    + "deploy " + output + "apps/relay.jar\n", "install.cli"));
            behavesAsBefore(server);
        }
    }

    /** Returns the directory of the result, in the site. */
    private String migrate(Path configuration, Archive application) throws IOException {
        Path bean = Edition.JAVAX.adapt(application.write(site.directory().resolve("relay.jar")));
        Migrate.run(configuration.toString(),
                site.directory().resolve("out").toString(), "--ear", bean.toString());
        String output = "out/" + String.valueOf(configuration.getFileName()).replaceFirst("\\..*", "/");
        assertThat(site.directory().resolve(output + "report.txt")).content()
                .contains("BSTP2400I relay.jar runs on WildFly, Liberty");
        return output;
    }

    /** IBM's adapter never stops by itself, and leaves the move to the queue's threshold. */
    private void behavesAsBefore(ServerProcess server) throws Exception {
        queues.send("IN", List.of("1", "poison", "2"));

        await().untilAsserted(() -> assertThat(queues.texts("BACKOUT")).as(server::output).containsExactly("poison"));
        await().untilAsserted(() -> assertThat(queues.texts("OUT")).containsExactlyInAnyOrder("1", "2"));
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            await().untilAsserted(() -> assertThat(ports.all()).singleElement().satisfies(port -> {
                assertThat(port.state()).isEqualTo("STARTED");
                assertThat(port.text("RolledBack")).isEqualTo("4");
                assertThat(port.text("MaximumSessions")).isEqualTo("3");
                assertThat(port.text("SettingsInForce"))
                        .contains("name=recoveryRetries, source=admin object, unit=, value=3600}",
                                "name=recoveryInterval, source=admin object, unit=seconds, value=5}");
            }));
        }
    }
}
