// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.Stranger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.time.Instant;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicAuthoritiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DigiCert Global Root G2,OU=www.digicert.com,O=DigiCert Inc,C=US | true
            DigiCert TLS RSA4096 Root G5,O="DigiCert, Inc.",C=US            | true
            R11,O=Let's Encrypt,C=US                                        | true
            Amazon Root CA 1,O=Amazon,C=US                                  | true
            Root,O=Amazonas Logistik                                        | false
            Root,OU=DigiCert Inc,O=Example                                  | false
            GlobalSign                                                      | false
            """)
    void anAuthorityIsPublicByItsOrganisation(String name, boolean isPublic) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("only", TlsQueueManager.issue(name, name, keys, Instant.EPOCH, Instant.now()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);

        assertThat(PublicAuthorities.riskOf("it", trust.getTrustManagers()).isPresent()).isEqualTo(isPublic);
    }

    @Test
    void theRootsOfTheJdkNeedAPeerNameAlsoIfTheUserHasChosenThem() {
        assertThatThrownBy(() -> ConnectionConfig.of(Map.of("sslCipherSuite", Stranger.CIPHER,
                "sslTrustStore", Stranger.ROOTS_OF_THE_JDK.toString(), "sslTrustStorePassword", Stranger.PASSWORD)))
                .hasMessageContainingAll("cacerts trusts a public authority", "Set sslPeerName");
    }
}
