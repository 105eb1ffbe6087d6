// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A script that sends its password once, and then only its cookie. */
final class PasswordLogin {

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager()).build();
    private final URI session;

    PasswordLogin(String console, String user, String password) throws Exception {
        session = URI.create(console + "api/session");
        String pair = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        assertThat(send(HttpRequest.newBuilder(session).header("Authorization", "Basic " + pair)))
                .as("the login of " + user).isEqualTo(200);
    }

    int status() throws Exception {
        return send(HttpRequest.newBuilder(session));
    }

    /** Asks as curl does. */
    byte[] read(String url) throws Exception {
        HttpResponse<byte[]> answer = http.send(HttpRequest.newBuilder(URI.create(url)).header("Accept", "*/*")
                .timeout(Installation.PATIENCE).build(), HttpResponse.BodyHandlers.ofByteArray());
        assertThat(answer.statusCode()).as(url).isEqualTo(200);
        return answer.body();
    }

    private int send(HttpRequest.Builder request) throws Exception {
        return http.send(request.timeout(Installation.PATIENCE).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
