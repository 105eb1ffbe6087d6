// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.Http;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every request's peer is 192.0.2.7. */
class ProxyTest {

    @RegisterExtension
    static final Servers SERVERS = new Servers();

    @BeforeEach
    void createUser() {
        SERVERS.users.put("olga", Set.of(Caller.OPERATOR_ROLE));
    }

    private static Http forwarded(Http http) {
        return SERVERS.send(http.header("X-Forwarded-Proto", "https").header("X-Forwarded-Host", "console.example")
                .header("X-Forwarded-For", "198.51.100.9").header("Origin", "https://console.example"));
    }

    private static Http logIn() {
        Http form = forwarded(Http.get("/login", null));
        return forwarded(Http.post("/login", null).inSessionOf(form).parameter("user", "olga")
                .parameter("password", "right").parameter("token", Servers.token(form)));
    }

    @Test
    void behindATrustedProxyTheCookieIsSecureAndTheAuditHasTheClient() {
        SERVERS.start("trustedProxies=192.0.2.0/24");
        Http login = logIn();

        assertThat(login.answered).containsEntry("Location", "/backstop/");
        assertThat(login.cookiesSet).isNotEmpty().allMatch(cookie -> cookie.contains("; Secure"));
        assertThat(forwarded(Http.get("/api", "/ports").inSessionOf(login)).body.toString())
                .startsWith("olga at 198.51.100.9:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"methods=password", "trustedProxies=192.0.2.8/29, ::/0"})
    void anyOtherPeersHeadersAreIgnoredAndTheRefusedOriginIsNamed(String setting) {
        SERVERS.start(setting);

        assertThat(logIn().body.toString()).contains("another origin (https://console.example)", "trustedProxies");
        assertThat(forwarded(Http.get("/login", null)).cookiesSet).singleElement().asString().doesNotContain("Secure");
        assertThat(forwarded(Http.get("/api", "/ports").inSessionOf(SERVERS.logIn("olga"))).body.toString())
                .startsWith("olga at 192.0.2.7:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"203.0.113.1, 198.51.100.9|198.51.100.9",
        "'203.0.113.1\n198.51.100.9'|198.51.100.9", "203.0.113.1, 198.51.100.9, 10.1.2.3, fd00::1|198.51.100.9",
        "198.51.100.9:4711|198.51.100.9", "[2001:db8::1]:4711|[2001:db8::1]", "2001:db8::1|2001:db8::1",
        "unknown|192.0.2.7", "198.51.100.9, 999.1.1.1|192.0.2.7", "a:b|192.0.2.7", "''|192.0.2.7"})
    void theClientIsTheLastAddressThatIsNoTrustedProxy(String header, String client) {
        SERVERS.start("trustedProxies=192.0.2.7, 10.0.0.0/8, fd00::/8");

        assertThat(SERVERS.send(Http.get("/api", "/ports").inSessionOf(SERVERS.logIn("olga"))
                .header("X-Forwarded-For", header)).body.toString()).startsWith("olga at " + client + ": ");
    }
}
