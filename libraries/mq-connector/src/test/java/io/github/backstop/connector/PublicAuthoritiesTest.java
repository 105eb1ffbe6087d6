// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.Stranger;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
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
            Microsoft RSA Root Certificate Authority 2017,O=Microsoft       | true
            Microsoft Internal Root,O=Microsoft                             | false
            """)
    void anAuthorityIsPublicByItsOrganisation(String name, boolean isPublic) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();

        assertThat(isPublic(TlsQueueManager.issue(name, name, keys, Instant.EPOCH, Instant.now()))).isEqualTo(isPublic);
    }

    /** Debian builds the JDK's cacerts from these, and from the machine's own authorities. */
    @Test
    @Tag("external")
    void soIsEachOfMozillasRootsAloneInAStore() throws Exception {
        List<Path> missed = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("/usr/share/ca-certificates/mozilla"))) {
            List<Path> roots = files.toList();
            for (Path root : roots) {
                if (!isPublic(CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(root))))) {
                    missed.add(root.getFileName());
                }
            }
            assertThat(roots).isNotEmpty();
        }
        assertThat(missed).as("to be added to PublicAuthorities").isEmpty();
    }

    private static boolean isPublic(Certificate authority) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("only", authority);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return PublicAuthorities.riskOf("it", trust.getTrustManagers()).isPresent();
    }

    @Test
    void theRootsOfTheJdkNeedAPeerNameAlsoIfTheUserHasChosenThem() {
        assertThatThrownBy(() -> ConnectionConfig.of(Map.of("sslCipherSuite", Stranger.CIPHER,
                "sslTrustStore", Stranger.ROOTS_OF_THE_JDK.toString(), "sslTrustStorePassword", Stranger.PASSWORD)))
                .hasMessageContainingAll("cacerts trusts a public authority", "Set sslPeerName");
    }
}
