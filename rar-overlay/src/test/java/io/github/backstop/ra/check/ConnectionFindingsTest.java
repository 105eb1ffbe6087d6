// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.check.Finding;
import io.github.backstop.ra.config.ConnectionSettings;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionFindingsTest {

    @ParameterizedTest
    @CsvSource({"9.3.0.0 - p930-L220606, OLD_CLIENT", "9.4.5.0 - p945-L260120, none", "10.0.1.0, none", ", ''"})
    void aClientBeforeTheOldestTestedIsOldAndAnUnknownOneIsNotChecked(String version, String rule) {
        assertThat(ConnectionFindings.client(version).map(Finding::rule).orElse("none")).isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost(1414),127.0.0.1(1415)  |                |        | LOOPBACK_WITHOUT_TLS
            localhost(1414),mq.example(1414) |                |        | NO_TLS
            mq.example(1414)                 | *TLS13ORHIGHER |        | ANY_CERTIFICATE
            mq.example(1414)                 | *TLS13ORHIGHER | CN=QM1 | none
            """)
    void aConnectionThatLeavesTheHostNeedsACipherAndAPeerName(String addresses, String cipher, String peer,
            String rule) {
        ConnectionSettings connection = new ConnectionSettings("", 1414, "APP", "QM1", addresses, "", "", "", "", "",
                Map.of("sslCipherSuite", Objects.toString(cipher, ""), "sslPeerName", Objects.toString(peer, "")));

        assertThat(ConnectionFindings.tls(connection).map(Finding::rule).orElse("none")).isEqualTo(rule);
    }
}
