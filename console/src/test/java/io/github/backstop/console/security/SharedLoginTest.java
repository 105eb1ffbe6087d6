// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.crypto.DirectDecrypter;
import io.github.backstop.console.testing.DefaultLogins;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.LoginTable;
import jakarta.security.jacc.PolicyContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users of the application server, on two servers without session affinity. */
class SharedLoginTest {

    @RegisterExtension
    static final Servers SERVERS = new Servers();
    private static final String BASIC = "Basic "
            + Base64.getEncoder().encodeToString("olga:right".getBytes(StandardCharsets.UTF_8));
    private static final Duration RECHECK = Duration.ofMinutes(1);

    @BeforeEach
    void createUser() {
        SERVERS.users.put("olga", Set.of(Caller.OPERATOR_ROLE));
    }

    private static void assertBothAnswer(Http login, int status) {
        assertThat(SERVERS.change(login).status).isEqualTo(status);
        assertThat(SERVERS.change(login).status).isEqualTo(status);
    }

    @Test
    void aLoginItsTokenAndItsLogoutHoldOnEveryServer() {
        SERVERS.start();
        Http login = SERVERS.logIn("olga");
        assertThat(login.status).isEqualTo(302);
        assertBothAnswer(login, 200);

        SERVERS.send(Http.post("/logout", null).inSessionOf(login).parameter("token", Servers.token(login)));
        assertBothAnswer(login, 401);
    }

    @Test
    void aScriptNeedsOnlyTheCookieAfterItsFirstRequest() {
        SERVERS.start();
        Http session = SERVERS.send(Http.get("/api", "/session").header("Authorization", BASIC));

        assertThat(session.body.toString()).isEqualTo(Servers.token(session));
        assertBothAnswer(session, 200);
    }

    @Test
    void theCommandNeedsNoSharedDatabase() {
        SERVERS.start(DefaultLogins.closedJournal());
        Http session = SERVERS.send(Http.get("/api", "/session").header("Authorization", BASIC));

        assertThat(SERVERS.send(Http.post("/api", "/ports/a/stop").inSessionOf(session).header("Authorization", BASIC)
                .header(ConsoleSession.HEADER, session.body.toString())).status).isEqualTo(200);
    }

    @Test
    void theFormExplainsWhyALoginDoesNotHoldWithoutTheSharedDatabase() {
        SERVERS.start(DefaultLogins.closedJournal());
        Http login = SERVERS.logIn("olga");

        assertThat(SERVERS.send(Http.get("", null).inSessionOf(login)).status).as("on the next server").isEqualTo(302);
        for (int server = 0; server < 2; server++) {
            assertThat(SERVERS.send(Http.get("/login", null).inSessionOf(login)).body.toString())
                    .contains("database is unavailable", "needs session affinity", "one server's own address");
        }
    }

    @Test
    void aServerWithItsOwnJournalNeverSpeaksOfOthersOnTheForm() throws Exception {
        Journal journal = Servers.openJournal();
        SERVERS.start(journal);
        journal.close();

        assertThat(SERVERS.send(Http.get("/login", null)).body.toString()).contains("Log in").doesNotContain("cut-off");
    }

    @Test
    void aRemovedUserLosesAccessAtTheNextCheckAndForGood() {
        SERVERS.start();
        Http login = SERVERS.logIn("olga");
        SERVERS.users.clear();
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 401);

        createUser();
        assertBothAnswer(login, 401);
    }

    @Test
    void aUserWhoLeavesAGroupMustLogInAgain() {
        SERVERS.start();
        Http login = SERVERS.logIn("olga");

        SERVERS.users.put("olga", Set.of(Caller.VIEWER_ROLE));
        SERVERS.advance(RECHECK);

        assertBothAnswer(login, 401);
        assertBothAnswer(SERVERS.logIn("olga"), 403);
    }

    @Test
    void leavingAGroupWithoutARoleTakesOnlyWhatTheRolesFileGaveIt(@TempDir Path directory) throws Exception {
        SERVERS.realm = new LoginRealm("ldap", Optional.of(ServerGroups.ROLES));
        SERVERS.users.put("olga", Set.of(Caller.VIEWER_ROLE, "choir", "payments"));
        SERVERS.start("rolesFile=" + Files.writeString(directory.resolve("roles"), "operator group payments: *"));
        Http login = SERVERS.logIn("olga");

        SERVERS.users.put("olga", Set.of(Caller.VIEWER_ROLE, "payments"));
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 200);
        SERVERS.users.put("olga", Set.of(Caller.VIEWER_ROLE));
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 403);
        SERVERS.users.put("olga", Set.of());
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 401);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aOneTimePasswordIsNeitherUsedAgainNorStored(boolean registryAnswers) throws Exception {
        SERVERS.registryAnswers = registryAnswers;
        SERVERS.start();
        Http login = SERVERS.logIn("olga");

        for (int check = 0; check < 10; check++) {
            SERVERS.advance(RECHECK);
            Http later = SERVERS.read(login);
            assertThat(later.status).isEqualTo(200);
            assertThat(later.passwordsTried).isEmpty();
        }

        assertThat(login.passwordsTried).containsExactly("right");
        SessionKey key = SessionKey.parse(login.cookie("BACKSTOP"));
        JWEObject stored = JWEObject.parse(SERVERS.journal.logins().find(key.id()).orElseThrow().content());
        stored.decrypt(new DirectDecrypter(key.secretBytes()));
        assertThat(stored.getPayload().toString()).contains("olga").doesNotContain("right");
    }

    @Test
    void aRegistryThatIsDownEndsNoLoginAndIsAskedAgain() {
        SERVERS.start();
        Http login = SERVERS.logIn("olga");

        SERVERS.registryAnswers = false;
        SERVERS.users.clear();
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 200);

        SERVERS.registryAnswers = true;
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 401);
    }

    @Test
    void aUserWhomTheRegistryNeverKnewIsNotTakenForRemoved() {
        SERVERS.registryAnswers = false;
        SERVERS.start();
        Http login = SERVERS.logIn("olga");

        SERVERS.registryAnswers = true;
        SERVERS.users.clear();
        SERVERS.advance(RECHECK);

        assertBothAnswer(login, 200);
    }

    @Test
    void aRegistryThatWasDownAtTheLoginIsAskedLater() {
        SERVERS.registryAnswers = false;
        SERVERS.start();
        Http login = SERVERS.logIn("olga");
        SERVERS.registryAnswers = true;
        SERVERS.advance(RECHECK);
        assertBothAnswer(login, 200);

        SERVERS.users.clear();
        SERVERS.advance(RECHECK);

        assertBothAnswer(login, 401);
    }

    @Test
    void theAdministratorCanShortenALoginThatNobodyCanCheck() {
        SERVERS.registryAnswers = false;
        SERVERS.start("passwordLoginSeconds=600");
        Http login = SERVERS.logIn("olga");

        SERVERS.advance(Duration.ofSeconds(599));
        assertBothAnswer(login, 200);
        SERVERS.advance(Duration.ofSeconds(1));
        assertBothAnswer(login, 401);
    }

    @Test
    void aLoginEndsAfterThirtyIdleMinutesOrTwelveHours() {
        SERVERS.start();
        Http idle = SERVERS.logIn("olga");
        Http busy = SERVERS.logIn("olga");
        for (int minutes = 20; minutes < 12 * 60; minutes += 20) {
            SERVERS.advance(Duration.ofMinutes(20));
            assertThat(SERVERS.read(busy).status).as("after %d minutes", minutes).isEqualTo(200);
            if (minutes == 40) {
                assertBothAnswer(idle, 401);
            }
        }
        SERVERS.advance(Duration.ofMinutes(20));
        assertBothAnswer(busy, 401);
    }

    @Test
    void withoutTheDatabaseAServerKeepsItsLoginsChecksThemAndBeginsNewOnes() throws Exception {
        Journal journal = Servers.openJournal();
        SERVERS.start(journal);
        Http before = SERVERS.logIn("olga");
        assertBothAnswer(before, 200);
        journal.close();

        SERVERS.advance(RECHECK);
        assertBothAnswer(before, 200);
        Http during = SERVERS.logIn("olga");
        SERVERS.stay();
        assertThat(SERVERS.change(during).status).isEqualTo(200);
        SERVERS.users.clear();
        SERVERS.advance(RECHECK);
        assertBothAnswer(before, 401);
    }

    @Test
    void whatTheDatabaseHoldsOpensNothing() {
        SERVERS.start();
        Http login = SERVERS.logIn("olga");
        SessionKey key = SessionKey.parse(login.cookie("BACKSTOP"));
        LoginTable.Row row = SERVERS.journal.logins().find(key.id()).orElseThrow();

        assertThat(row.toString()).doesNotContain(key.secret(), key.token());
        SessionKey other = SessionKey.random();
        assertBothAnswer(Http.get("", null).cookie("BACKSTOP",
                new SessionKey(key.id(), other.secret(), key.token()).cookie()), 401);
        assertBothAnswer(Http.get("", null).cookie("BACKSTOP",
                new SessionKey(key.id(), key.secret(), other.token()).cookie()), 401);
        assertBothAnswer(login, 200);
    }

    @Test
    void theContainersUserCountsOnlyWhenTheSettingSaysSo() {
        SERVERS.start();
        assertThat(SERVERS.send(Http.get("/api", "/ports").principal("olga")).status).isEqualTo(401);
    }

    @Test
    void theContainersUserNeedsARoleAndForChangesTheToken() {
        SERVERS.start("methods=container");
        SERVERS.users.put("guest", Set.of());
        Http session = SERVERS.send(Http.get("/api", "/session").principal("olga"));
        Http change = Http.post("/api", "/ports/a/stop").inSessionOf(session).principal("olga");

        assertThat(SERVERS.send(change).status).isEqualTo(403);
        assertThat(SERVERS.send(Http.post("/api", "/ports/a/stop").inSessionOf(session).principal("olga")
                .header(ConsoleSession.HEADER, session.body.toString())).body.toString())
                .isEqualTo("olga at 192.0.2.7: backstop-operator");
        assertThat(SERVERS.read(session).status).as("the cookie alone").isEqualTo(401);
        assertThat(SERVERS.send(Http.get("/api", "/ports").principal("guest")).status).isEqualTo(401);
        assertThat(SERVERS.send(Http.get("/api", "/ports").header("Authorization", BASIC)).status).isEqualTo(401);
    }

    @Test
    void aPasswordLoginLeavesNoUserInTheContainer() {
        SERVERS.start("methods=password, container");
        assertThat(SERVERS.logIn("olga").request().getUserPrincipal()).isNull();
    }

    @Test
    void aPasswordReplacesTheContainersUserThoughLogoutClearsThePolicyContext() throws Exception {
        HttpServletRequest payara7 = new HttpServletRequestWrapper(
                Http.get("/api", "/ports").principal("guest").realm(SERVERS.users::get).request()) {
            @Override
            public void logout() throws ServletException {
                super.logout();
                PolicyContext.setContextID(null);
            }

            @Override
            public boolean isUserInRole(String role) {
                return "console".equals(PolicyContext.getContextID()) && super.isUserInRole(role);
            }
        };
        Accounts accounts = new Accounts(LoginSettings.of(Servers.properties()), Optional.empty(),
                (realm, user) -> Optional.empty());
        PolicyContext.setContextID("console");
        try {
            assertThat(accounts.byPassword(payara7, "olga", "right").groups()).containsExactly(Caller.OPERATOR_ROLE);
        } finally {
            PolicyContext.setContextID(null);
        }
    }

    @Test
    void theRolesFileAppliesWithoutARestartAndGivesNothingWhileBroken(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("roles"), """
                \ufeff# teams\r
                operator group Payments Team: LP.PAY, LP.REFUNDS.*\r

                viewer user paula: LP.ORDERS""");
        SERVERS.users.put("paula", Set.of("Payments Team"));
        SERVERS.start("rolesFile=" + file);
        Http login = SERVERS.logIn("paula");
        assertThat(SERVERS.read(login).body.toString())
                .endsWith("backstop-operator on LP.PAY, LP.REFUNDS.*; backstop-viewer on LP.ORDERS");

        Files.writeString(file, "viewer group Payments Team: *\n");
        SERVERS.advance(RECHECK);
        assertThat(SERVERS.read(login).body.toString()).endsWith(": backstop-viewer");

        Files.writeString(file, "viewer group Payments Team: *\noperator paula\n");
        SERVERS.advance(RECHECK);
        assertThat(SERVERS.read(login).status).isEqualTo(401);
        assertThat(SERVERS.read(SERVERS.logIn("olga")).status).isEqualTo(200);
    }

    @Test
    void aPlantedReturnAddressLeadsToNoOtherSite() {
        SERVERS.start();
        for (String address : Set.of("//evil.example", "/\\evil.example", "https://evil.example", "/a\r\nb: c")) {
            Http link = Http.get("/login", null).header("Sec-Fetch-Site", "cross-site").cookie("BACKSTOP_RETURN",
                    Base64.getUrlEncoder().withoutPadding().encodeToString(address.getBytes(StandardCharsets.UTF_8)));
            assertThat(SERVERS.send(link).answered).containsEntry("Refresh", "0; url=/backstop/");
        }
    }

    @Test
    void aLinkFromAnotherSiteDoesNotReplaceTheCookieThatTheBrowserWithheld() {
        SERVERS.start();
        Http link = SERVERS.send(Http.get("/port", null).parameter("name", "a").header("Sec-Fetch-Site", "cross-site"));
        Http login = SERVERS.send(Http.get("/login", null).inSessionOf(link).header("Sec-Fetch-Site", "cross-site"));

        assertThat(login.answered).containsEntry("Refresh", "0; url=/backstop/port?name=a");
        assertThat(login.cookie("BACKSTOP")).isNull();
    }
}
