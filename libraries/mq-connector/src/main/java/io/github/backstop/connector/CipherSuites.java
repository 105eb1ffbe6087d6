// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.property.InvalidPropertyException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * IBM's Java begins the names of TLS 1.2 suites with {@code SSL_} where other JVMs have {@code TLS_}. Otherwise the
 * names in <a href="https://www.ibm.com/docs/en/ibm-mq/9.4?topic=jms-tls-cipherspecs-ciphersuites-in-mq-classes">IBM's
 * table of equivalents</a> are the same.
 */
final class CipherSuites {
    private CipherSuites() { }

    /**
     * Returns the equivalent of a name that this JVM lacks, and any other name or alias unchanged.
     *
     * @param ownFactory whether the user supplies the socket factory, which may have further suites
     * @throws InvalidPropertyException if the JVM has neither, which the client would report as a failed handshake
     */
    static String onThisJvm(String name, boolean ownFactory) {
        if (!name.matches("(SSL|TLS)_.*")) {
            return name;
        }
        return Stream.of(name, name.replaceFirst("^SSL_", "TLS_")).filter(supported()::contains).findFirst()
                .or(() -> Optional.of(name).filter(any -> ownFactory)).orElseThrow(() -> unusable(name));
    }

    /** Returns the refusal of a name with which IBM's client can never connect. */
    static InvalidPropertyException unusable(String name) {
        return InvalidPropertyException.because(SecurityProperties.CIPHER_SUITE.name(), name, "IBM's client cannot use "
                + "it on this JVM (reason 2400). Name a Java cipher suite that matches the channel's SSLCIPH, such as "
                + "TLS_AES_256_GCM_SHA384, and that neither jdk.tls.disabledAlgorithms nor sslFipsRequired excludes");
    }

    /** The default context would read the JVM's key stores, and keep them. */
    private static List<String> supported() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return List.of(context.getSupportedSSLParameters().getCipherSuites());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot create a TLS context", e);
        }
    }
}
