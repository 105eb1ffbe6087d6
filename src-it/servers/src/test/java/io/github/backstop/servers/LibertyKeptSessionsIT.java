// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.relay.BeanManagedFarewell;
import io.github.backstop.servers.relay.ContainerFarewell;
import io.github.backstop.servers.relay.Farewell;
import io.github.backstop.servers.relay.KeptSessions;
import io.github.backstop.servers.relay.Relay;
import io.github.backstop.servers.relay.RelayBean;
import io.github.backstop.servers.relay.Replier;
import io.github.backstop.servers.relay.SingletonReplier;
import io.github.backstop.servers.relay.StatelessReplier;
import io.github.backstop.testing.FreePorts;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Liberty gives a bean instance to the next thread while the last one still completes its transaction or method. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("beans")
class LibertyKeptSessionsIT {

    private static final int REQUESTS = Integer.getInteger("relay.requests", 300);
    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>enterpriseBeansLite-4.0</feature><feature>mdb-4.0</feature><feature>messaging-3.1</feature>
                <feature>connectors-2.1</feature><feature>jndi-1.0</feature>
              </featureManager>
              <applicationManager startTimeout="5m"/>
              <logging consoleLogLevel="INFO"/>
              <resourceAdapter id="backstop" location="%1$s/backstop.rar">
                <properties.backstop hostName="127.0.0.1" port="%2$d"/>
              </resourceAdapter>
              <jmsConnectionFactory jndiName="jms/xa"><properties.backstop/></jmsConnectionFactory>
              <jmsConnectionFactory jndiName="jms/local" transactionSupport="LocalTransaction">
                <properties.backstop/>
              </jmsConnectionFactory>
              <jmsConnectionFactory jndiName="jms/untransacted" transactionSupport="NoTransaction">
                <properties.backstop/>
              </jmsConnectionFactory>
              <application type="ejb" location="%1$s/relay.jar"/>
              %3$s
            </server>
            """;
    private static final String ACTIVATION = """
            <jmsActivationSpec id="relay/%1$s">
              <properties.backstop listenerPort="%1$s" queueName="%1$s" maximumSessions="8" %2$s/>
            </jmsActivationSpec>""";
    private static final String BEAN = """
            <message-driven>
              <ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
              <messaging-type>jakarta.jms.MessageListener</messaging-type><transaction-type>%s</transaction-type>
            </message-driven>""";

    private ClientQueues queues;
    private Site site;
    private ServerProcess server;
    private ThreadPauses pauses;

    @BeforeAll
    void start() throws Exception {
        queues = new ClientQueues("QM1", "DEFINE QLOCAL(" + Relay.CATALOGUE + ")\nDEFINE QLOCAL(" + Farewell.QUEUE
                + ")\n" + each(relay -> "DEFINE QLOCAL(" + relay + ")\nDEFINE QLOCAL(" + relay.replies() + ")"));
        queues.send(Relay.CATALOGUE, List.of("bolts", "nuts"));
        site = Site.prepare(getClass().getSimpleName(), System.getProperty("servers.client"), queues.port(), List.of());
        new Archive().classes("", Relay.class, RelayBean.class, Replier.class, KeptSessions.class, Farewell.class)
                .classes("", StatelessReplier.class, SingletonReplier.class, ContainerFarewell.class,
                        BeanManagedFarewell.class)
                .text("META-INF/ejb-jar.xml", "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>"
                        + "<enterprise-beans>" + each(LibertyKeptSessionsIT::bean) + "</enterprise-beans></ejb-jar>")
                .write(site.directory().resolve("relay.jar"));
        site.write(SERVER.formatted(site.directory(), queues.port(), each(LibertyKeptSessionsIT::activation)),
                Liberty.SERVER + "server.xml");
        int debugger = FreePorts.one();
        site.write(ThreadPauses.option(debugger), Liberty.SERVER + "jvm.options");
        server = new Liberty().launch(site);
        assertThat(server.output()).contains("Application relay started");
        pauses = new ThreadPauses(debugger);
        pauses.at("com.ibm.ejs.j2c.ConnectionEventListener", "connectionClosed");
        pauses.at("com.ibm.ejs.j2c.MCWrapper", "releaseToPoolManager");
    }

    private static String each(Function<Relay, String> text) {
        return Stream.of(Relay.values()).map(text).collect(Collectors.joining("\n"));
    }

    private static String bean(Relay relay) {
        return BEAN.formatted(relay, RelayBean.class.getName(), relay.hasContainerTransaction() ? "Container" : "Bean");
    }

    /** A port that stops at its first failure would hide how many replies are wrong. */
    private static String activation(Relay relay) {
        return ACTIVATION.formatted(relay, relay == Relay.IN_THE_BEAN ? "" : "maximumRetries='-1'");
    }

    @AfterAll
    @SuppressWarnings("try") // closes whatever was started, also after a failed start
    void stop() throws Exception {
        try (AutoCloseable last = queues) {
            if (server != null && !server.hasEnded()) {
                server.close();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Relay.class)
    void eachRequestIsDeliveredAndAnsweredOnce(Relay relay) {
        List<String> requests = IntStream.range(0, REQUESTS).mapToObj(String::valueOf).toList();
        int logged = server.output().length();
        long paused = pauses.count();

        queues.send(relay.name(), requests);
        await().until(() -> queues.depth(relay.name()) == 0 || server.output().indexOf("J2CA0079E", logged) >= 0);

        assertThat(server.output().substring(logged).lines().filter(line -> line.contains("J2CA")).limit(3)).isEmpty();
        await().untilAsserted(() -> assertThat(queues.texts(relay.replies())).hasSizeGreaterThanOrEqualTo(REQUESTS));
        assertThat(queues.texts(relay.replies())).containsExactlyInAnyOrderElementsOf(requests);
        assertThat(pauses.count()).as("pauses").isGreaterThan(paused);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void anApplicationSendsWhileTheServerStops() {
        pauses.close();

        try (ServerProcess stop = Liberty.command(site, "stop", "stop").start()) {
            server.awaitOutput("J2CA7009I");
            site.write("", Liberty.SERVER + Farewell.ADAPTER_GONE);
            await().until(() -> stop.hasEnded() && server.hasEnded());
        }

        assertThat(queues.texts(Farewell.QUEUE))
                .containsExactlyInAnyOrder("new session", "kept session", "no transaction", "committed");
    }
}
