// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.Command;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.servers.Site;
import io.github.backstop.testing.FreePorts;
import jakarta.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** A real Keycloak, unpacked by the build. Its users and clients are in {@code realm.json}. */
final class Keycloak implements AutoCloseable {

    /** Of every user and client. */
    static final String SECRET = "only-for-this-test";
    /** Loopback, but another site than the console's, so that the browser applies its rules for cookies. */
    static final String HOST = "127.0.0.2";

    private final HttpClient http;
    private final String realm = UUID.randomUUID().toString();
    private final String url;
    private final ServerProcess program;

    Keycloak(Path directory) throws IOException, GeneralSecurityException {
        this(directory, Optional.empty());
    }

    /** @param certificate with which it serves https; it must be for {@link #HOST} */
    Keycloak(Path directory, Optional<Certificate> certificate) throws IOException, GeneralSecurityException {
        int port = FreePorts.one();
        url = (certificate.isPresent() ? "https://" : "http://") + HOST + ":" + port;
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .sslContext(certificate.isPresent() ? certificate.get().trust() : SSLContext.getDefault()).build();
        Stream<String> listener = certificate.map(own -> Stream.of("--https-port=" + port,
                "--https-key-store-file=" + own.keyStore(), "--https-key-store-password=" + SECRET))
                .orElse(Stream.of("--http-enabled=true", "--http-port=" + port));
        Stream<String> start = Stream.of("sh", Site.server("keycloak").resolve("bin/kc.sh").toString(), "start",
                "--cache=local", "--db=dev-mem", "--http-host=" + HOST, "--http-management-host=" + HOST,
                "--http-management-port=" + FreePorts.one(), "--hostname=" + url,
                "--bootstrap-admin-client-id=test", "--bootstrap-admin-client-secret=" + SECRET);
        program = new Command(directory, "keycloak", Stream.concat(start, listener).toArray()).with(Map.of(
                // its script chooses another collector than the other programs get
                "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1",
                // it would look for SSSD on the machine's message bus
                "DBUS_SYSTEM_BUS_ADDRESS", "unix:path=" + directory.resolve("no-bus"))).start();
    }

    String issuer() {
        return url + "/realms/" + realm;
    }

    /** Waits for the start. */
    void createRealm(String console) throws IOException, InterruptedException {
        program.awaitOutput("Listening on: " + url);
        try (InputStream template = Keycloak.class.getResourceAsStream("realm.json")) {
            String json = new String(template.readAllBytes(), StandardCharsets.UTF_8).replace("REALM", realm)
                    .replace("CONSOLE", console).replace("SECRET", SECRET);
            send(admin("").header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
        }
    }

    /** Returns an access token of the client "script", which is an operator. */
    String scriptToken() throws IOException, InterruptedException {
        return token(realm, "grant_type=client_credentials&client_id=script");
    }

    /** Returns an access token that this client has got for a user. */
    String userToken(String user) throws IOException, InterruptedException {
        return token(realm, "grant_type=password&client_id=script&username=" + user + "&password=" + SECRET);
    }

    void remove(String user) throws IOException, InterruptedException {
        String users = "/" + realm + "/users";
        String id = Json.createReader(new StringReader(send(admin(users + "?exact=true&username=" + user))))
                .readArray().getJsonObject(0).getString("id");
        send(admin(users + "/" + id).DELETE());
    }

    private HttpRequest.Builder admin(String path) throws IOException, InterruptedException {
        return HttpRequest.newBuilder(URI.create(url + "/admin/realms" + path))
                .header("Authorization", "Bearer " + token("master", "grant_type=client_credentials&client_id=test"));
    }

    private String token(String of, String form) throws IOException, InterruptedException {
        return Json.createReader(new StringReader(send(HttpRequest
                .newBuilder(URI.create(url + "/realms/" + of + "/protocol/openid-connect/token"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form + "&client_secret=" + SECRET))))).readObject()
                .getString("access_token");
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request.timeout(Installation.PATIENCE).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
        return answer.body();
    }

    @Override
    public void close() {
        program.close();
    }
}
