// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.Http;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every request's peer is 192.0.2.7. */
class ClearTextTest {

    @RegisterExtension
    static final Servers SERVERS = new Servers();

    @BeforeEach
    void createUser() {
        SERVERS.users.put("olga", Set.of(Caller.OPERATOR_ROLE));
    }

    private static Http withPassword() {
        return Http.get("/api", "/ports").header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString("olga:right".getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            methods=password         | false | ''    | ''           | 403
            methods=password         | true  | ''    | ''           | 200
            allowClearText=true      | false | ''    | ''           | 200
            allowClearText=false     | false | ''    | ''           | 403
            methods=password         | false | https | 198.51.100.9 | 403
            trustedProxies=192.0.2.7 | false | https | 198.51.100.9 | 200
            trustedProxies=192.0.2.7 | true  | http  | 198.51.100.9 | 403
            trustedProxies=192.0.2.7 | false | http  | 127.0.0.1    | 403
            """)
    void aPasswordFromAnotherHostNeedsTls(String setting, boolean tls, String protocol, String client, int status) {
        SERVERS.start(setting);

        Http answer = SERVERS.send(withPassword().fromAnotherHost(tls).header("X-Forwarded-Proto", protocol)
                .header("X-Forwarded-For", client));

        assertThat(answer.status).isEqualTo(status);
        if (status == 403) {
            assertThat(answer.body.toString()).contains("HTTPS", "trustedProxies", "allowClearText=true");
            assertThat(answer.passwordsTried).isEmpty();
        }
    }

    @Test
    void theSameHostNeedsNoTlsUnlessItIsAProxyForAnother() {
        SERVERS.start("trustedProxies=192.0.2.7");

        assertThat(SERVERS.send(withPassword()).status).isEqualTo(200);
        assertThat(SERVERS.send(withPassword().header("X-Forwarded-For", "198.51.100.9")).status).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({"198.51.100.9, '', 403", "198.51.100.9, http, 403", "198.51.100.9, https, 200", "127.0.0.1, '', 200"})
    void anUnlistedProxyOnTheSameHostCannotPassOnClearText(String client, String protocol, int status) {
        SERVERS.start();

        assertThat(SERVERS.send(withPassword().header("X-Forwarded-For", client).header("X-Forwarded-Proto", protocol))
                .status).isEqualTo(status);
    }

    @Test
    void theFormDoesNotAskForAPasswordThatItWouldExpose() {
        SERVERS.start();
        Http form = SERVERS.send(Http.get("/login", null).fromAnotherHost(false));
        Http login = SERVERS.send(Http.post("/login", null).fromAnotherHost(false).inSessionOf(form)
                .parameter("user", "olga").parameter("password", "right").parameter("token", Servers.token(form)));

        assertThat(form.body.toString()).contains("trustedProxies").doesNotContain("type=\"password\"");
        assertThat(SERVERS.read(login).status).isEqualTo(401);
        assertThat(SERVERS.send(Http.get("/login", null).fromAnotherHost(true)).body.toString())
                .contains("type=\"password\"").doesNotContain("trustedProxies");
    }
}
