// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.Journal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong tokens and a provider that is down. The browser tests use a real provider. */
class OpenIdConnectTest {

    @RegisterExtension
    static final Servers SERVERS = new Servers();
    private static final Duration RECHECK = Duration.ofMinutes(1);
    private static final List<UnaryOperator<JWTClaimsSet.Builder>> WRONG_CLAIMS = List.of(
            claims -> claims.issuer("https://other.example"), claims -> claims.audience("other"),
            claims -> claims.claim("exp", 1000), claims -> claims.claim("exp", null), claims -> claims.subject(null),
            claims -> claims.claim("groups", List.of("guests")), claims -> claims.claim("groups", null));

    @TempDir
    Path directory;
    private FakeProvider provider;

    @BeforeEach
    void startProvider() throws IOException {
        provider = new FakeProvider();
    }

    @AfterEach
    void stopProvider() {
        provider.close();
    }

    private void start(String... more) throws IOException {
        start(SERVERS.journal, more);
    }

    private void start(Journal journal, String... more) throws IOException {
        SERVERS.start(journal, Stream.concat(Stream.of("oidc.issuer=" + provider.issuer(), "oidc.clientId=console",
                "oidc.clientSecretFile=" + Files.writeString(directory.resolve("secret"), "secret\n")),
                Stream.of(more)).toArray(String[]::new));
    }

    private static Http begin() {
        return SERVERS.send(Http.get(SingleSignOn.START, null)
                .inSessionOf(SERVERS.send(Http.get("/port", null).parameter("name", "a"))));
    }

    private static String asked(Http start, String name) {
        return URLUtils.parseParameters(URI.create(start.answered.get("Location")).getRawQuery()).get(name).get(0);
    }

    private static Http callback(Http start) {
        return Http.get(SingleSignOn.CALLBACK, null).parameter("state", asked(start, "state"))
                .parameter("code", asked(start, "nonce"));
    }

    private static Http signOn() {
        Http start = begin();
        return SERVERS.send(callback(start).inSessionOf(start));
    }

    private static Http withBearer(Http http, String token) {
        return SERVERS.send(http.header("Authorization", "Bearer " + token));
    }

    private static Http stop(String token) {
        return withBearer(Http.post("/api", "/ports/a/stop"), token);
    }

    @Test
    void oneServerBeginsTheLoginAndAnotherFinishesIt() throws Exception {
        start("trustedProxies=192.0.2.7");
        Http start = SERVERS.send(Http.get(SingleSignOn.START, null).header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "console.example"));
        assertThat(asked(start, "redirect_uri")).isEqualTo("https://console.example/backstop/login-callback");
        assertThat(asked(start, "code_challenge_method")).isEqualTo("S256");

        Http login = signOn();
        assertThat(login.answered).containsEntry("Refresh", "0; url=/backstop/port?name=a");
        assertThat(SERVERS.change(login).body.toString()).isEqualTo("olga at 192.0.2.7: backstop-operator");
    }

    @Test
    void anAnswerForAnotherBrowserOrAnErrorLogsNobodyIn() throws Exception {
        start();
        Http start = begin();

        assertThat(SERVERS.send(callback(start)).status).isEqualTo(400);
        assertThat(SERVERS.send(callback(start).inSessionOf(begin())).status).isEqualTo(400);
        assertThat(SERVERS.send(callback(start).inSessionOf(start).parameter("code", "other nonce")).status)
                .isEqualTo(401);
        assertThat(SERVERS.send(callback(start).inSessionOf(start).parameter("code", "")).status).isEqualTo(401);
        assertThat(SERVERS.send(callback(start).inSessionOf(start).parameter("error", "access_denied")).status)
                .isEqualTo(401);
    }

    @Test
    void aWrongIdTokenLogsNobodyIn() throws Exception {
        start();
        for (UnaryOperator<JWTClaimsSet.Builder> wrong : WRONG_CLAIMS) {
            provider.idToken = wrong;
            Http login = signOn();
            assertThat(login.status).isEqualTo(401);
            assertThat(SERVERS.read(login).status).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/.well-known/openid-configuration", "/keys", "/introspect"})
    void anOversizedAnswerVouchesForNoToken(String path) throws Exception {
        start();
        provider.oversized = path;

        assertThat(stop(FakeProvider.sign(provider.claims(), provider.key)).status).isEqualTo(503);
    }

    @Test
    void anOversizedTokenAnswerLogsNobodyIn() throws Exception {
        start();
        provider.oversized = "/token";

        assertThat(signOn().status).isEqualTo(503);
    }

    @Test
    void aProviderWithAnotherNameIsNotUsed() throws Exception {
        start();
        provider.ownName = provider.issuer() + "/other";

        assertThat(begin().status).isEqualTo(503);
    }

    @Test
    void changedGroupsAndARemovalCountFromTheNextCheck() throws Exception {
        start();
        Http login = signOn();
        provider.groups = List.of(Caller.VIEWER_ROLE);
        SERVERS.advance(RECHECK);
        assertThat(List.of(SERVERS.change(login).status, SERVERS.read(login).status)).containsExactly(403, 200);

        provider.removed = true;
        SERVERS.advance(RECHECK);
        assertThat(List.of(SERVERS.read(login).status, SERVERS.read(login).status)).containsOnly(401);
    }

    @Test
    void parallelRequestsUseARefreshTokenOnce() throws Exception {
        start();
        Http login = signOn();
        for (int round = 1; round <= 5; round++) {
            SERVERS.advance(RECHECK);
            List<CompletableFuture<Integer>> requests = Stream.generate(() -> CompletableFuture.supplyAsync(
                    () -> SERVERS.read(login).status, task -> new Thread(task).start())).limit(6).toList();
            assertThat(requests).extracting(CompletableFuture::join).containsOnly(200);
            assertThat(provider.refreshes).hasValue(round);
        }
    }

    @Test
    void aLoginOutlastsTheProviderByMinutesAndReturnsWithIt() throws Exception {
        start();
        Http login = signOn();
        provider.down = true;
        SERVERS.advance(RECHECK);
        assertThat(SERVERS.change(login).status).isEqualTo(200);
        SERVERS.advance(Sessions.GRACE);
        assertThat(SERVERS.change(login).status).isEqualTo(401);

        provider.down = false;
        SERVERS.advance(Sessions.TURN);
        assertThat(SERVERS.change(login).status).isEqualTo(200);
    }

    @Test
    void aShortOutageOfTheDatabaseSpendsNoRefreshTokenTwice() throws Exception {
        Journal journal = Servers.openJournal();
        start(journal);
        Http login = signOn();
        assertThat(List.of(SERVERS.read(login).status, SERVERS.read(login).status)).containsOnly(200);
        journal.close();

        SERVERS.advance(RECHECK);
        assertThat(List.of(SERVERS.read(login).status, SERVERS.read(login).status)).containsOnly(200);
        provider.removed = true;
        SERVERS.advance(Sessions.GRACE);
        assertThat(List.of(SERVERS.read(login).status, SERVERS.read(login).status)).containsOnly(401);
    }

    @Test
    void whileTheProviderIsDownThePasswordFormRemains() throws Exception {
        provider.down = true;
        start();

        assertThat(begin()).satisfies(page -> assertThat(page.status).isEqualTo(503),
                page -> assertThat(page.body.toString()).contains("BSTP2701W", "name=\"password\""));
        assertThat(stop(FakeProvider.sign(provider.claims(), provider.key)).status).isEqualTo(503);
    }

    @Test
    void aBearerTokenNeedsNoSessionBeginsNoneAndEndsWithItsUser() throws Exception {
        start();
        String token = FakeProvider.sign(provider.claims(), provider.key);
        assertThat(stop(token).body.toString()).isEqualTo("olga at 192.0.2.7: backstop-operator");
        assertThat(SERVERS.read(withBearer(Http.get("/api", "/session"), token)).status).isEqualTo(401);
        assertThat(withBearer(Http.post("/api", "/ports/a/stop").header("Origin", "http://evil.example"), token).status)
                .isEqualTo(403);

        provider.removed = true;
        SERVERS.advance(RECHECK);
        assertThat(List.of(stop(token).status, stop(token).status)).containsOnly(401);
    }

    @ParameterizedTest
    @CsvSource({"at+jwt, 200", "application/at+jwt, 200", "application/AT+JWT, 200", "JWT, 401", "logout+jwt, 401"})
    void theTypeOfRfc9068MarksAnAccessToken(String type, int status) throws Exception {
        start();

        assertThat(stop(FakeProvider.sign(provider.idClaims(), provider.key, new JOSEObjectType(type))).status)
                .isEqualTo(status);
    }

    @Test
    void aWrongBearerTokenIsTurnedAway() throws Exception {
        start();
        List<String> wrong = Stream.concat(WRONG_CLAIMS.stream().map(change -> change.apply(provider.claims()))
                .map(claims -> FakeProvider.sign(claims, provider.key)), Stream.of("opaque", "a.b.c", "..",
                        new PlainJWT(provider.claims().build()).serialize(),
                        FakeProvider.sign(provider.claims(), FakeProvider.newKey()),
                        FakeProvider.sign(provider.claims().claim("at_hash", "x"), provider.key))).toList();

        assertThat(wrong).map(OpenIdConnectTest::stop).allSatisfy(answer -> {
            assertThat(answer.status).isEqualTo(401);
            assertThat(answer.answered).containsEntry("WWW-Authenticate", "Bearer error=\"invalid_token\"");
        });
    }

    @Test
    void theClaimsAndTheAudienceCanBeChosen() throws Exception {
        start("oidc.audience=api", "oidc.userClaim=https://example.org/mail", "oidc.groupsClaim=realm_access.roles");
        JWTClaimsSet.Builder claims = provider.claims().audience("api").claim("https://example.org/mail", "o@x")
                .claim("realm_access", Map.of("roles", List.of(Caller.VIEWER_ROLE)));

        assertThat(withBearer(Http.get("/api", "/ports"), FakeProvider.sign(claims, provider.key)).body.toString())
                .isEqualTo("o@x at 192.0.2.7: backstop-viewer");
    }

    @Test
    void aStaticFileAsLibertyNamesItNeedsNoLogin() throws Exception {
        start();

        assertThat(RequestPath.of(Http.get("", "/").request())).isEmpty();
        assertThat(RequestPath.of(Http.get("", "/assets/console.css").request())).isEqualTo("/assets/console.css");
        assertThat(SERVERS.send(Http.get("", "/").header("Accept", "text/css")).status).isEqualTo(302);
        assertThat(SERVERS.send(Http.get("", "/favicon.ico")).answered).doesNotContainKey("Location");
    }
}
