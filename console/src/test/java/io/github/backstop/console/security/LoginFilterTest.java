// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.pages.LoginServlet;
import io.github.backstop.console.testing.DefaultLogins;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.text.Audience;
import io.github.backstop.testing.database.LoggedLines;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginFilterTest {

    @RegisterExtension
    final LoggedLines log = new LoggedLines("io.github.backstop.console");
    private final LoginFilter filter = new LoginFilter();
    private final LoginServlet servlet = new LoginServlet();
    private boolean passed;

    LoginFilterTest() {
        filter.logins = DefaultLogins.INSTANCE;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api", "/ports", "/port/state", "/port/messages", "/port/message", "/metrics",
        "/anything"})
    void nobodyReadsWithoutALogin(String path) throws Exception {
        Http http = pass(Http.get(path, null));

        assertThat(http.status).isEqualTo(401);
        assertThat(http.answered.get("WWW-Authenticate")).as("no window of the browser's own")
                .doesNotStartWithIgnoringCase("Basic");
        assertThat(passed).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/port"})
    void whoOpensAPageIsSentToTheLogin(String path) throws Exception {
        assertThat(pass(Http.get(path, null)).answered).containsEntry("Location", "/backstop/login");
        assertThat(passed).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/login", "/assets/console.css", "/health", "/health/ready"})
    void theLoginItselfAndTheHealthAreOpen(String path) throws Exception {
        pass(Http.get(path, null));
        assertThat(passed).isTrue();
    }

    @Test
    void theLoginReturnsToThePageThatWasAskedFor() throws Exception {
        Http form = Http.get("/login", null).inSessionOf(pass(Http.get("/port", null).parameter("name", "lp/a&b")));
        servlet.doGet(form.request(), form.response());
        Http login = Http.post("/login", null).inSessionOf(form).parameter("user", "operator")
                .parameter("password", "right").parameter("token", token(form));

        servlet.doPost(login.request(), login.response());

        assertThat(login.answered).containsEntry("Location", "/backstop/port?name=lp%2Fa%26b");
    }

    @Test
    void aBrowserThatNavigatesToAnyPageIsSentToTheLogin() throws Exception {
        assertThat(pass(Http.get("/port/message", null).header("Accept", "text/html,application/xhtml+xml")).answered)
                .containsEntry("Location", "/backstop/login");
    }

    @Test
    void aViewerMayCancelASearchButNotAJob() throws Exception {
        Http login = loggedIn(Http.VIEWER);

        pass(Http.post("/api", "/searches/7/cancel").inSessionOf(login).header(ConsoleSession.HEADER, token(login)));
        assertThat(passed).isTrue();
        pass(Http.post("/api", "/jobs/7/cancel").inSessionOf(login).header(ConsoleSession.HEADER, token(login)));
        assertThat(passed).isFalse();
    }

    @Test
    void aViewerReadsAndDoesNotChangeAnythingEvenWithAToken() throws Exception {
        Http login = loggedIn(Http.VIEWER);

        pass(Http.get("/api", "/ports").inSessionOf(login));
        assertThat(passed).isTrue();
        Http change = pass(Http.post("/api", "/ports/orders/stop").inSessionOf(login)
                .header(ConsoleSession.HEADER, token(login)));
        assertThat(change.status).isEqualTo(403);
        assertThat(change.body.toString()).contains("backstop-operator");
        assertThat(passed).isFalse();
    }

    @Test
    void aRefusalHasTheFormThatWasAskedFor() throws Exception {
        Http viewer = loggedIn(Http.VIEWER);

        assertThat(undo(viewer, "text/plain")).startsWith("the role backstop-operator is required");
        assertThat(undo(viewer, "application/json")).startsWith("{\"message\":\"the role backstop-operator");
        assertThat(undo(loggedIn(Http.OPERATOR), "text/plain")).startsWith("refused: the token");
    }

    @Test
    void aPageOfAnEarlierLoginIsAskedToReload() throws Exception {
        Http login = loggedIn(Http.OPERATOR);
        Http action = pass(Http.post("/api", "/jobs/7/undo").inSessionOf(login).header(Audience.HEADER, "page")
                .header(ConsoleSession.HEADER, token(loggedIn(Http.OPERATOR))));

        assertThat(action.status).isEqualTo(403);
        assertThat(action.body.toString()).contains("Reload the page").doesNotContain("api/");
    }

    @Test
    void aBrowserIsNeverShownJson() throws Exception {
        String browser = "text/html,application/xhtml+xml";
        Http download = pass(Http.get("/api", "/failed-message/body").header("Accept", browser));

        assertThat(download.body.toString()).startsWith("You are not logged in.");
    }

    @Test
    void aLogoutFromAnOutdatedTabLeadsToTheLoginOrToALogoutThatWorks() throws Exception {
        String browser = "text/html,application/xhtml+xml";
        Http login = loggedIn(Http.OPERATOR);

        assertThat(pass(Http.post("/logout", null).header("Accept", browser)).answered.get("Location"))
                .endsWith("/login");
        assertThat(pass(Http.post("/logout", null).inSessionOf(login).header("Accept", browser)).answered
                .get("Location")).endsWith("/logout");
        assertThat(passed).isFalse();

        Http again = pass(Http.get("/logout", null).inSessionOf(login).header("Accept", browser));
        servlet.doGet(again.request(), again.response());
        assertThat(again.body.toString()).contains("You are still logged in", token(login));
    }

    @Test
    void aFailedLoginKeepsTheNameButNotThePassword() throws Exception {
        Http failed = pass(Http.post("/login", null).parameter("user", "<al>").parameter("password", "guessed"));

        servlet.doPost(failed.request(), failed.response());

        assertThat(failed.body.toString()).containsPattern("value=\"&lt;al(>|&gt;)\"").doesNotContain("guessed");
    }

    private String undo(Http login, String accept) throws Exception {
        return pass(Http.post("/api", "/jobs/7/undo").inSessionOf(login).header("Accept", accept)).body.toString();
    }

    @Test
    void anOperatorChangesWithTheTokenOfTheSessionOnly() throws Exception {
        Http login = loggedIn(Http.OPERATOR);
        Http other = loggedIn(Http.OPERATOR);

        assertThat(pass(Http.post("/api", "/p/stop").inSessionOf(login)).status).as("no token").isEqualTo(403);
        assertThat(pass(Http.post("/api", "/p/stop").inSessionOf(login).header(ConsoleSession.HEADER, token(other)))
                .status).as("another session's").isEqualTo(403);
        assertThat(passed).isFalse();
        pass(Http.post("/api", "/p/stop").inSessionOf(login).header(ConsoleSession.HEADER, token(login)));
        assertThat(passed).isTrue();
    }

    @Test
    void theTokenDoesNotHelpAnotherSite() throws Exception {
        Http login = loggedIn(Http.OPERATOR);

        for (String[] header : new String[][] {{"Origin", "http://evil.example"}, {"Origin", "null"},
            {"Origin", "http://[bad"}, {"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Site", "same-site"}}) {
            Http http = pass(Http.post("/api", "/p/stop").inSessionOf(login)
                    .header(ConsoleSession.HEADER, token(login)).header(header[0], header[1]));
            assertThat(http.status).as(String.join(" ", header)).isEqualTo(403);
            assertThat(passed).isFalse();
        }
        pass(Http.post("/api", "/p/stop").inSessionOf(login).header(ConsoleSession.HEADER, token(login))
                .header("Origin", "http://mq.example:8080").header("Sec-Fetch-Site", "same-origin"));
        assertThat(passed).isTrue();
    }

    @Test
    void aPageOfOursThatHidesItsOriginIsBelievedByTheBrowsersOtherHeader() throws Exception {
        Http login = loggedIn(Http.OPERATOR);

        pass(Http.post("/api", "/p/stop").inSessionOf(login).header(ConsoleSession.HEADER, token(login))
                .header("Origin", "null").header("Sec-Fetch-Site", "same-origin"));

        assertThat(passed).isTrue();
    }

    @Test
    void aProgramReadsByBasicAuthenticationAndNeedsASessionAndItsTokenForChanges() throws Exception {
        pass(Http.get("/api", "/ports").header("Authorization", basic("viewer:right")));
        assertThat(passed).isTrue();

        Http change = pass(Http.post("/api", "/p/stop").header("Authorization", basic("operator:right")));
        assertThat(change.status).isEqualTo(403);
        assertThat(change.body.toString()).contains("token", "GET api/session");
        assertThat(passed).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator:wrong", "operator", ":right", "stranger:right", ""})
    void aWrongPasswordAStrangerAndHalfAHeaderAreTurnedAway(String pair) throws Exception {
        assertThat(pass(Http.get("/api", "/ports").header("Authorization", basic(pair))).status).isEqualTo(401);
        assertThat(pass(Http.get("/api", "/ports").header("Authorization", "Basic %%%")).status).isEqualTo(401);
        assertThat(passed).isFalse();
    }

    @Test
    void theFormLogsInWithANewSessionAndOnlyWithTheTokenOfItsOwnPage() throws Exception {
        Http form = Http.get("/login", null);
        servlet.doGet(form.request(), form.response());
        String token = token(form);
        assertThat(form.body.toString()).contains("name=\"token\" value=\"" + token + "\"");

        Http forged = Http.post("/login", null).inSessionOf(form).parameter("user", "operator")
                .parameter("password", "right").parameter("token", "0");
        servlet.doPost(forged.request(), forged.response());
        assertThat(callerAfter(forged)).isEmpty();

        Http wrong = Http.post("/login", null).inSessionOf(form).parameter("user", "operator")
                .parameter("password", "wrong").parameter("token", token);
        servlet.doPost(wrong.request(), wrong.response());
        assertThat(wrong.status).isEqualTo(401);

        Http right = Http.post("/login", null).inSessionOf(form).parameter("user", "operator")
                .parameter("password", "right").parameter("token", token);
        servlet.doPost(right.request(), right.response());
        assertThat(right.answered).containsEntry("Location", "/backstop/");
        assertThat(callerAfter(right)).contains(new Caller("operator", true));
        assertThat(token(right)).isNotEqualTo(token);
    }

    @Test
    void logoutEndsTheSessionAndNeedsItsToken() throws Exception {
        Http login = loggedIn(Http.VIEWER);
        assertThat(pass(Http.post("/logout", null).inSessionOf(login)).status).isEqualTo(403);

        Http logout = pass(Http.post("/logout", null).inSessionOf(login).parameter("token", token(login)));
        assertThat(passed).isTrue();
        servlet.doPost(logout.request(), logout.response());
        assertThat(callerAfter(logout)).isEmpty();
        assertThat(callerAfter(login)).as("a copy of the old cookie").isEmpty();
    }

    @Test
    void aRefusedLoginLogsOnlyTheStartOfALongName() throws Exception {
        pass(Http.get("/api", "/ports").header("Authorization", basic("😀".repeat(100_000) + ":wrong")));

        assertThat(log.lines()).singleElement().asString().hasSizeLessThan(400)
                .contains("BSTP0258W", "😀... at 192.0.2.7: login failed");
    }

    private Http pass(Http http) throws Exception {
        passed = false;
        filter.doFilter(http.request(), http.response(), (request, response) -> passed = true);
        return http;
    }

    private static Http loggedIn(Caller caller) {
        Http http = Http.get("/login", null);
        ConsoleSession.of(http.request()).logIn(caller.operator() ? "operator" : "viewer", "right");
        return http;
    }

    private static String token(Http http) {
        return ConsoleSession.of(http.request()).token();
    }

    private static Optional<Caller> callerAfter(Http http) {
        return ConsoleSession.of(Http.get("/api", null).inSessionOf(http).request()).caller();
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }
}
