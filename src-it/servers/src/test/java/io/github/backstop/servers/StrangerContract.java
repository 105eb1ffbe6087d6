// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.probe.ConnectServlet;
import io.github.backstop.testing.Stranger;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server that trusts the public authorities, and a queue manager whose certificate one of them has signed for another
 * name. Each way to connect has a factory, a queue and a module with one bean, all of the same name.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("servers")
abstract class StrangerContract {
    Site site;
    Stranger stranger;
    ServerProcess server;
    /** The properties of each way, as name=value with spaces between them. */
    private final Map<String, String> ways = new TreeMap<>();
    private ClientQueues queues;
    private int http;

    /** Starts {@link #server} with the factories, the modules and connect.war, and returns its HTTP port. */
    abstract int install() throws Exception;

    @BeforeAll
    void start() throws Exception {
        Site files = Site.prepare(getClass().getSimpleName(), System.getProperty("servers.client"), 0, List.of());
        stranger = Stranger.in(files.directory());
        EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").port(0)
                .keyStore(stranger.keyStore(), Stranger.PASSWORD).mqsc(Stranger.MQSC + "DEFINE QLOCAL(SENT)").start();
        queues = new ClientQueues("QM1", queueManager);
        site = new Site(files.directory(), queues.port(), List.of());
        URL table = ClientChannelTable.of(ClientChannel.to(queueManager).by("TLS").secured(Stranger.CIPHER))
                .write(site.directory().resolve("table.json"));
        String cipher = "hostName=127.0.0.1 port=" + queues.port() + " channel=TLS sslCipherSuite=" + Stranger.CIPHER;
        ways.putAll(Map.of("ALONE", cipher, "TABLE", "queueManager=QM1 ccdtURL=" + table,
                "NAMED", cipher + " sslPeerName=" + Stranger.NAME,
                "COMPANY", cipher + " sslTrustStore=" + stranger.companyStore() + " sslTrustStorePassword="
                        + Stranger.PASSWORD));
        for (String way : ways.keySet()) {
            queues.mqsc("DEFINE QLOCAL(" + way + ")");
            queues.send(way, List.of("an order"));
            new ReaderModule(way, Map.of(way, "listenerPort=" + way + " queueName=" + way + " " + ways.get(way)))
                    .write(site);
        }
        new Archive().classes("WEB-INF/classes/", ConnectServlet.class).write(site.directory().resolve("connect.war"));
        http = install();
    }

    @AfterAll
    @SuppressWarnings("try") // closes whatever was started, also after a failed installation
    void stop() throws Exception {
        try (AutoCloseable last = queues) {
            if (server != null) {
                server.close();
            }
        }
    }

    /** Joins a text for each way, which is made from its name and its properties. */
    final String eachWay(BinaryOperator<String> text) {
        return ways.entrySet().stream().map(way -> text.apply(way.getKey(), way.getValue()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the options of a JVM whose roots have the test's authority, as the JDK's own must not be changed. */
    final List<String> publicRoots() {
        return List.of("-Djavax.net.ssl.trustStore=" + stranger.publicStore(),
                "-Djavax.net.ssl.trustStorePassword=" + Stranger.PASSWORD);
    }

    private String sendWith(String factory) {
        return await().ignoreExceptions().until(() -> {
            try (InputStream in = URI.create("http://127.0.0.1:" + http + "/connect/" + factory).toURL().openStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }, answer -> !answer.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"ALONE, Set sslPeerName", "TABLE, certificatePeerName"})
    void aFactoryRefuses(String way, String fix) {
        assertThat(sendWith(way)).contains("trusts a public authority", fix);
        assertThat(queues.texts("SENT")).doesNotContain(way);
    }

    @ParameterizedTest
    @CsvSource({"ALONE, Set sslPeerName", "TABLE, certificatePeerName"})
    void aPortRefuses(String way, String fix) {
        await().until(() -> queues.depth(way) == 0 || server.output().lines()
                .anyMatch(line -> line.contains(way) && line.contains("trusts a public") && line.contains(fix)));

        assertThat(queues.texts(way)).containsExactly("an order");
        assertThat(queues.openInputCount(way)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"NAMED", "COMPANY"})
    void aPeerNameOrTheCompanysOwnStorePasses(String way) {
        assertThat(sendWith(way)).isEqualTo("sent");
        await().until(() -> queues.depth(way) == 0);
    }
}
