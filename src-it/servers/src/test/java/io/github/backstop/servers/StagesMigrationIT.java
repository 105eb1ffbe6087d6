// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.migrated.RelayBean;
import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One migrated configuration starts in two environments, and each reaches only its own queue manager and queue. */
@Tag("tools")
class StagesMigrationIT {
    private static final String QUEUES = """
            DEFINE QLOCAL(TEST.IN) BOTHRESH(2) BOQNAME(BACKOUT)
            DEFINE QLOCAL(PROD.IN) BOTHRESH(2) BOQNAME(BACKOUT)
            DEFINE QLOCAL(TEST.OUT)
            DEFINE QLOCAL(PROD.OUT)
            DEFINE QLOCAL(BACKOUT)
            """;
    private static final String LIBERTY = """
            <server>
              <featureManager><feature>mdb-4.0</feature><feature>wmqMessagingClient-3.0</feature></featureManager>
              <variable name="wmqMessagingClient.rar.location" value="/opt/wmq.jakarta.jmsra.rar"/>
              <variable name="stage" defaultValue="TEST"/>
              <include location="${server.config.dir}/env/${stage}.xml"/>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${http.port}" httpsPort="-1"/>
              <jmsConnectionFactory jndiName="jms/cf">
                <properties.wmqJms queueManager="${stage}" connectionNameList="127.0.0.1(${mq.port})"/>
              </jmsConnectionFactory>
              <jmsQueue id="in" jndiName="jms/in"><properties.wmqJms baseQueueName="${stage}.IN"/></jmsQueue>
              <jmsActivationSpec id="relay/RelayBean">
                <properties.wmqJms destinationRef="in" queueManager="${stage}" hostname="127.0.0.1" port="${mq.port}"
                                   startTimeout="20s" messageSelector="'${stage}' = 'TEST' OR '${stage}' = 'PROD'"/>
              </jmsActivationSpec>
              <application type="ejb" location="${server.config.dir}/relay.jar"/>
            </server>
            """;
    private static final String LIBERTY_STAGE = """
            <server><jmsQueue jndiName="jms/out"><properties.wmqJms baseQueueName="%s.OUT"/></jmsQueue></server>""";
    private static final String WILDFLY = """
            deploy /opt/wmq.jakarta.jmsra.rar
            /subsystem=resource-adapters/resource-adapter=wmq.jakarta.jmsra.rar:add(archive=wmq.jakarta.jmsra.rar, \\
                transaction-support=XATransaction)
            cd /subsystem=resource-adapters/resource-adapter=wmq.jakarta.jmsra.rar
            ./connection-definitions=cf:add(jndi-name=java:/jms/cf, recovery-username=app, recovery-password=app, \\
                class-name=com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl)
            ./connection-definitions=cf/config-properties=connectionNameList:add(value="127.0.0.1(${mq.port})")
            ./connection-definitions=cf/config-properties=queueManager:add(value="${env.STAGE:TEST}")
            ./connection-definitions=cf/config-properties=username:add(value=app)
            ./admin-objects=out:add(jndi-name=java:/jms/out, \\
                class-name=com.ibm.mq.jakarta.connector.outbound.MQQueueProxy)
            ./admin-objects=out/config-properties=baseQueueName:add(value="${env.STAGE:TEST}.OUT")
            :activate
            cd /
            """;
    private static final String WILDFLY_BINDING = """
            <jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                           xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
              <enterprise-beans><message-driven>
                <ejb-name>RelayBean</ejb-name><activation-config>%s</activation-config>
                <resource-env-ref>
                  <resource-env-ref-name>jms/cf</resource-env-ref-name><lookup-name>java:/jms/cf</lookup-name>
                </resource-env-ref>
                <resource-env-ref>
                  <resource-env-ref-name>jms/out</resource-env-ref-name><lookup-name>java:/jms/out</lookup-name>
                </resource-env-ref>
              </message-driven></enterprise-beans>
              <assembly-descriptor><r:resource-adapter-binding>
                <ejb-name>*</ejb-name><r:resource-adapter-name>wmq.jakarta.jmsra.rar</r:resource-adapter-name>
              </r:resource-adapter-binding></assembly-descriptor>
            </jboss:ejb-jar>
            """.formatted(ProbeResource.format("hostName=127.0.0.1 port=${mq.port} queueManager=${env.STAGE:TEST} "
            + "destination=${env.STAGE:TEST}.IN destinationType=jakarta.jms.Queue", ProbeBean.PROPERTY, ""));
    private static final List<String> STAGES = List.of("TEST", "PROD");

    private final Map<String, ClientQueues> managers = Map.of("TEST", new ClientQueues("TEST", QUEUES),
            "PROD", new ClientQueues("PROD", QUEUES));
    private final Site site = Site.prepare("StagesMigrationIT", "", managers.get("TEST").port(), List.of());

    @AfterEach
    void close() {
        managers.values().forEach(ClientQueues::close);
    }

    @Test
    void liberty() throws Exception {
        Path directory = site.write(LIBERTY, Liberty.SERVER + "server.xml").getParent();
        STAGES.forEach(stage -> site.write(LIBERTY_STAGE.formatted(stage), Liberty.SERVER + "env/" + stage + ".xml"));
        site.write("mq.port=" + managers.get("TEST").port(), Liberty.SERVER + "bootstrap.properties");
        new Archive().classes("", RelayBean.class).write(directory.resolve("relay.jar"));

        migrate(directory);
        FileUtils.copyDirectory(site.directory().resolve("out/server/edited").toFile(), directory.toFile());
        site.move("backstop.rar", Liberty.SERVER + "backstop.rar");
        site.move("out/server/liberty-console.xml", Liberty.SERVER + "configDropins/defaults/console.xml");
        Files.move(site.add("backstop-no-rar.ear"), directory.resolve("backstop-no-rar.ear"));

        for (String stage : STAGES) {
            int http = FreePorts.one();
            site.write("mq.port=" + managers.get(stage).port() + "\nhttp.port=" + http,
                    Liberty.SERVER + "bootstrap.properties");
            site.write("STAGE=" + stage + "\nOPERATOR_PASSWORD=secret\n", Liberty.SERVER + "server.env");
            fill();
            try (ServerProcess server = new Liberty().launch(site)) {
                reachesOnly(stage, server);
                await().untilAsserted(() -> assertThat(Http.get(http, "/backstop/health")).contains("UP"));
            }
        }
    }

    @Test
    void wildFly() throws Exception {
        migrate(site.write(WILDFLY, "mq.cli"), "--ear", new Archive().text("META-INF/jboss-ejb3.xml", WILDFLY_BINDING)
                .classes("", RelayBean.class).write(site.directory().resolve("relay.jar")).toString());
        WildFly wildFly = new WildFly();

        for (String stage : STAGES) {
            site.write("STAGE=" + stage + "\n", "server.env");
            fill();
            try (ServerProcess server = wildFly.launch(site, "-Dmq.port=" + managers.get(stage).port())) {
                if (stage.equals(STAGES.get(0))) {
                    wildFly.configure(site, site.write(Files.readString(site.directory()
                            .resolve("out/mq/edited/mq.cli"))
                            + "deploy out/mq/edited-apps/relay.jar\n", "install.cli"));
                }
                reachesOnly(stage, server);
            }
        }
    }

    /** Between servers, the variables of the environment that was migrated must not decide. */
    @Test
    void libertyToPayara() throws Exception {
        site.write(LIBERTY_STAGE.formatted("${stage}"), "old/env/TEST.xml");
        migrate(site.write(LIBERTY, "old/server.xml"), "--ear",
                new Archive().classes("", RelayBean.class).write(site.directory().resolve("relay.jar")).toString());
        site.write("stage=PROD\nMQ_PORT=" + managers.get("PROD").port() + "\n", "server.env");
        fill();
        Payara payara = new Payara();

        try (ServerProcess server = payara.launch(site)) {
            payara.configure(site, site.write("deploy backstop.rar\n", "before.asadmin"));
            new Command(site.directory(), "migration", "bash", "-c", "asadmin() { bash \"$0\" --host 127.0.0.1 --port "
                    + payara.adminPort() + " \"$@\"; }; . out/server/payara.sh; asadmin deploy "
                    + "out/server/apps/relay.jar",
                    Site.server("payara").resolve("bin/asadmin")).run();
            reachesOnly("PROD", server);
        }
    }

    /** In server.xml, a variable's value would outrank the environment. */
    @Test
    void aVariableOfOneStagesFileYieldsToTheEnvironment() throws Exception {
        site.write(LIBERTY_STAGE.formatted("${qm}").replace("<server>", "<server><variable name='qm' value='TEST'/>"),
                "old/env/TEST.xml");
        migrate(site.write(LIBERTY.replace("\"${stage}", "\"${qm}"), "old/server.xml"), "--ear",
                new Archive().classes("", RelayBean.class).write(site.directory().resolve("relay.jar")).toString());
        installOnLiberty();
        site.write("qm=PROD\nMQ_PORT=" + managers.get("PROD").port() + "\nHTTP_PORT=" + FreePorts.one() + "\n",
                "server.env");
        fill();

        try (ServerProcess server = new Liberty().launch(site)) {
            reachesOnly("PROD", server);
        }
    }

    @Test
    void theProfileAndItsQueuesWorkTogether() throws Exception {
        String fixed = LIBERTY.replace("${stage}.IN", "TEST.IN");
        site.write(LIBERTY_STAGE.formatted("TEST"), "old/env/TEST.xml");
        migrate(site.write(fixed, "old/server.xml"), "--profile=production", "--ear",
                new Archive().classes("", RelayBean.class).write(site.directory().resolve("relay.jar")).toString());
        installOnLiberty();

        try (ClientQueues queues = new ClientQueues("TEST", QUEUES
                + Files.readString(site.directory().resolve("out/server/production.mqsc")))) {
            site.write("MQ_PORT=" + queues.port() + "\nHTTP_PORT=" + FreePorts.one() + "\n", "server.env");
            queues.send("TEST.IN", List.of("1", "poison"));
            try (ServerProcess server = new Liberty().launch(site); ServerPorts ports = ServerPorts.of(server.java())) {
                await().untilAsserted(() -> assertThat(queues.backoutCounts("TEST.IN")).as(server::output)
                        .singleElement().matches(count -> count > 2, "past the old BOTHRESH"));
                assertThat(queues.texts("TEST.OUT")).containsExactly("1");
                assertThat(queues.depth("BACKOUT")).isZero();
                assertThat(ports.all().get(0).text("SettingsInForce")).contains("name=retryFor, source=profile");
            }
        }
    }

    private void migrate(Path input, String... options) {
        Migrate.run(Stream.concat(Stream.of(input.toString(),
                site.directory().resolve("out").toString()), Stream.of(options)).toArray(String[]::new));
    }

    private void installOnLiberty() {
        site.move("out/server/liberty-server.xml", Liberty.SERVER + "server.xml");
        site.move("out/server/apps", Liberty.SERVER + "apps");
        site.move("backstop.rar", Liberty.SERVER + "backstop.rar");
    }

    /** Leaves a poison message and a good one on every input queue of both queue managers. */
    private void fill() {
        managers.values().forEach(manager -> STAGES.stream().map(stage -> stage + ".IN")
                .filter(queue -> manager.depth(queue) == 0).forEach(queue ->
                        manager.send(queue, List.of("poison", "1"))));
    }

    /** As on IBM's adapter, the poison message is moved and does not stop the port. */
    private void reachesOnly(String stage, ServerProcess server) {
        ClientQueues own = managers.get(stage);
        await().untilAsserted(() -> assertThat(own.texts("BACKOUT")).as(server::output).containsExactly("poison"));
        await().untilAsserted(() -> assertThat(own.texts(stage + ".OUT")).as(server::output).containsExactly("1"));
        managers.forEach((name, manager) -> STAGES.stream().filter(other -> !name.equals(stage) || !other.equals(stage))
                .forEach(other -> assertThat(manager.backoutCounts(other + ".IN")).containsExactly(0, 0)));
    }
}
