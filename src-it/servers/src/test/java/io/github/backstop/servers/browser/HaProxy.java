// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import io.github.backstop.servers.Command;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;

/** Debian's HAProxy. It ends TLS, rewrites Host, and sends each request to the next server. */
final class HaProxy implements AutoCloseable {

    /** Whence it connects to the servers. Its own clients are at 127.0.0.1. */
    static final String ADDRESS = "127.0.0.3";
    private static final Path DEBIAN = Path.of("/usr/sbin/haproxy");

    private final int port = FreePorts.one();
    private final SSLContext trust;
    private final ServerProcess program;

    /** @param affinity keeps a browser on one server, as the manual advises */
    HaProxy(Path directory, int one, int two, boolean affinity) throws IOException, GeneralSecurityException {
        if (!Files.isExecutable(DEBIAN)) {
            throw new IOException(DEBIAN + " is missing: as root, apt-get install haproxy");
        }
        Certificate certificate = Certificate.create(directory, "127.0.0.1");
        trust = certificate.trust();
        Files.writeString(directory.resolve("console.pem"), certificate.pem());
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
                  %s
                  server one 127.0.0.1:%d cookie one
                  server two 127.0.0.1:%d cookie two
                """.formatted(port, ADDRESS, affinity ? "cookie BACKSTOP_ROUTE insert indirect nocache httponly" : "",
                one, two));
        program = new Command(directory, "haproxy", DEBIAN, "-W", "-db", "-f", "haproxy.cfg").start();
    }

    void awaitStart() throws IOException {
        program.awaitOutput("Loading success");
    }

    String console() {
        return "https://127.0.0.1:" + port + "/backstop/";
    }

    /** Trusts its certificate alone. */
    SSLContext trust() {
        return trust;
    }

    @Override
    public void close() {
        program.close();
    }
}
