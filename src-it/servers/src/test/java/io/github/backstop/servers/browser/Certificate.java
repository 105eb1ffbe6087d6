// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import io.github.backstop.servers.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for one address, with its key. */
record Certificate(Path keyStore, KeyStore keys) {
    private static final String ALIAS = "server";

    static Certificate create(Path directory, String address) throws IOException, GeneralSecurityException {
        Path file = directory.resolve(address + ".p12");
        new Command(directory, "keytool", "keytool", "-genkeypair",
                "-keystore", file, "-storepass", Keycloak.SECRET, "-alias", ALIAS, "-keyalg", "RSA",
                "-dname", "CN=" + address, "-ext", "san=ip:" + address).run();
        return new Certificate(file, KeyStore.getInstance(file.toFile(), Keycloak.SECRET.toCharArray()));
    }

    /** Trusts this certificate alone. */
    SSLContext trust() throws GeneralSecurityException {
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }

    /** Returns the options that make it the JVM's trust store. */
    List<String> trustedByJvm() {
        return List.of("-Djavax.net.ssl.trustStore=" + keyStore, "-Djavax.net.ssl.trustStoreType=PKCS12",
                "-Djavax.net.ssl.trustStorePassword=" + Keycloak.SECRET);
    }

    /** Returns the certificate and its key. */
    String pem() throws GeneralSecurityException {
        return pem("CERTIFICATE", keys.getCertificate(ALIAS).getEncoded())
                + pem("PRIVATE KEY", keys.getKey(ALIAS, Keycloak.SECRET.toCharArray()).getEncoded());
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }
}
