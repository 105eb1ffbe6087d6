// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Debian's HAProxy. It ends TLS, rewrites Host, and sends each request to the next server. */
final class HaProxy implements AutoCloseable {

    /** Whence it connects to the servers. Its own clients are at 127.0.0.1. */
    static final String ADDRESS = "127.0.0.3";
    private static final Path DEBIAN = Path.of("/usr/sbin/haproxy");

    private final int port = Program.freePort();
    private final SSLContext trust = SSLContext.getInstance("TLS");
    private final Program program;

    HaProxy(Path directory, int one, int two) throws IOException, GeneralSecurityException {
        if (!Files.isExecutable(DEBIAN)) {
            throw new IOException(DEBIAN + " is missing: as root, apt-get install haproxy");
        }
        createCertificate(directory);
        Files.writeString(directory.resolve("haproxy.cfg"), """
                global
                  maxconn 200
                  log stdout format raw local0
                defaults
                  mode http
                  log global
                  option httplog
                  timeout connect 1m
                  timeout client 10m
                  timeout server 10m
                  option redispatch 1
                listen console
                  bind 127.0.0.1:%d ssl crt console.pem
                  balance roundrobin
                  source %s
                  option forwardfor
                  http-request set-header X-Forwarded-Proto https
                  http-request set-header X-Forwarded-Host %%[req.hdr(host)]
                  http-request set-header Host backstop.invalid
                  http-response set-header X-Server %%s
                  server one 127.0.0.1:%d
                  server two 127.0.0.1:%d
                """.formatted(port, ADDRESS, one, two));
        program = new Program(directory.resolve("haproxy.log"), Map.of(), DEBIAN, "-W", "-db", "-f", "haproxy.cfg");
    }

    void awaitStart() throws IOException {
        program.awaitReady("Loading success");
    }

    String console() {
        return "https://127.0.0.1:" + port + "/backstop/";
    }

    /** Trusts its certificate alone. */
    SSLContext trust() {
        return trust;
    }

    private void createCertificate(Path directory) throws IOException, GeneralSecurityException {
        new Program(directory.resolve("keytool.log"), Map.of(), Program.JDK.resolve("bin/keytool"), "-genkeypair",
                "-keystore", "console.p12", "-storepass", Keycloak.SECRET, "-alias", "console", "-keyalg", "RSA",
                "-dname", "CN=console", "-ext", "san=ip:127.0.0.1").awaitSuccess();
        KeyStore keys = KeyStore.getInstance(directory.resolve("console.p12").toFile(), Keycloak.SECRET.toCharArray());
        Files.writeString(directory.resolve("console.pem"),
                pem("CERTIFICATE", keys.getCertificate("console").getEncoded())
                        + pem("PRIVATE KEY", keys.getKey("console", Keycloak.SECRET.toCharArray()).getEncoded()));
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(keys);
        trust.init(null, managers.getTrustManagers(), null);
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }

    @Override
    public void close() {
        program.close();
    }
}
