// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.TlsQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** IBM Java's names of cipher suites, and names that cannot work, with the real client. */
class CipherNamesTest {
    @TempDir
    private Path directory;
    private Map<String, String> properties;
    private Site site;

    private void start(String spec, String suite) throws Exception {
        TlsQueueManager server = TlsQueueManager.start(directory,
                "DEFINE QLOCAL(Q1)\nALTER CHANNEL(TLS) CHLTYPE(SVRCONN) SSLCIPH(" + spec + ")");
        site = new Site("", server.queueManager());
        properties = server.properties();
        properties.put("sslCipherSuite", suite);
        BackstopActivationSpec activation = new BackstopActivationSpec();
        activation.giveAll(properties);
        activation.giveAll(Map.of("queueName", "Q1", "listenerPort", "secure"));
        activation.setResourceAdapter(site.adapter());
        site.adapter().endpointActivation(TestBean.transacted("bean", (message, transaction) -> { }), activation);
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"ECDHE_ECDSA_AES_128_GCM_SHA256, SSL_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "ECDHE_ECDSA_AES_256_CBC_SHA384, SSL_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384",
        "ANY_TLS13_OR_HIGHER, *TLS13ORHIGHER"})
    void portsAndBothClientsConnect(String spec, String suite) throws Exception {
        start(spec, suite);

        new MqConnector(properties).connection().close();
        new MqConnector(properties).baseConnection().disconnect();
        assertThat(Ports.awaitState("secure", "STARTED").getState()).isEqualTo("STARTED");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"SSL_RSA_WITH_RC4_128_SHA", "SSL_RSA_FIPS_WITH_3DES_EDE_CBC_SHA", "SSL_TYPO", "*TLS14",
        "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256", "SSL_ECDHE_RSA_WITH_NULL_SHA", "TLS_AES_128_CCM_SHA256"})
    void aNameThatCannotWorkStopsThePortInsteadOfBeingRetried(String suite) throws Exception {
        start("ANY_TLS12_OR_HIGHER", suite);

        MqConnector connector = new MqConnector(properties);
        assertThatThrownBy(connector::connection).hasMessageContainingAll("sslCipherSuite=" + suite, "cannot use it");
        assertThatThrownBy(connector::baseConnection).hasMessageContaining("sslCipherSuite=" + suite);
        await().untilAsserted(() -> assertThat(Ports.port("secure").getStoppedBy()).isEqualTo("CONFIGURATION"));
        assertThat(Ports.port("secure").getReason()).contains("sslCipherSuite=" + suite);
    }
}
