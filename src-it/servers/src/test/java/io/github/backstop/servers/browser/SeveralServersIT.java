// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.cli.CommandTree;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** One console for two servers, behind a proxy with no session affinity and behind a company's login. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("console")
class SeveralServersIT {

    private static final String RESEND = "confirm?verb=resend&queue=PAYMENTS.BOQ";

    private static Fleet fleet;
    private static Browser browser;
    private static HttpClient http;
    private static SSLContext defaultTrust;
    private static String script;

    @BeforeAll
    static void start() throws Exception {
        defaultTrust = SSLContext.getDefault();
        fleet = new Fleet();
        fleet.start();
        browser = fleet.browser;
        SSLContext.setDefault(fleet.proxy.trust()); // also for the command
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        script = fleet.keycloak.scriptToken();
        for (String server : Fleet.SERVERS) {
            patiently().ignoreExceptions().untilAsserted(() -> {
                assertThat(state(server, "LP.PAYMENTS")).isEqualTo("STARTED");
                assertThat(state(server, "LP.STOCK")).isEqualTo("STARTED");
            });
        }
        awaitJournals(true);
    }

    @AfterAll
    static void stop() throws Exception {
        SSLContext.setDefault(defaultTrust);
        fleet.stop();
    }

    @Test
    @Order(1)
    void anOperatorSignsInAndIsKnownOnBothServersUntilLogout() throws Exception {
        signIn("olga", "port?name=LP.STOCK");

        assertThat(browser.url()).isEqualTo(url("port?name=LP.STOCK"));
        assertBothServersAnswer("api/session", 200);
        assertThat(browser.isSecureCookie("BACKSTOP")).isTrue();
        assertThat(fleet.servers.get("one").output() + fleet.servers.get("two").output())
                .contains("audit: olga at 127.0.0.1: logged in as backstop-operator");

        browser.visit(fleet.keycloak.issuer());
        browser.run("location.href = arguments[0]", url("jobs")); // as a link in an alert
        browser.awaitText("h1", "Jobs");

        browser.click("form[action$=logout] button");
        browser.awaitText("#single-sign-on", "single sign-on");
        assertBothServersAnswer("api/session", 401);
    }

    @Test
    @Order(2)
    void aScriptUsesABearerTokenOrAPassword() throws Exception {
        Path token = Files.writeString(fleet.directory.resolve("token"), script);

        assertThat(command("stop-everywhere", "LP.STOCK", "--token-file", token.toString())).contains("LP.STOCK");
        assertThat(command("start-everywhere", "LP.STOCK", "--user", Fleet.LOCAL_OPERATOR, "--password-file",
                fleet.directory.resolve("secret").toString())).contains("LP.STOCK");
        patiently().untilAsserted(() -> assertThat(get(url("api/history?kind=ACTION&port=LP.STOCK"), script).body())
                .contains("service-account-script at 127.0.0.1", "alice at 127.0.0.1"));
    }

    @Test
    @Order(3)
    void aRemovedUserLosesThePageAndTheToken() throws Exception {
        signIn("rita", "");
        String token = fleet.keycloak.userToken("rita");
        assertThat(get(url("api/ports"), token).statusCode()).isEqualTo(200);

        fleet.keycloak.remove("rita");

        browser.awaitText("#single-sign-on", "single sign-on");
        for (String server : Fleet.SERVERS) {
            patiently().until(() -> get(fleet.console(server) + "api/ports", token).statusCode() == 401);
        }
    }

    @Test
    @Order(3)
    void aKeyFileCountsWithoutARestart() throws Exception {
        Path keyFile = fleet.directory.resolve("one/root/config/keyfile");
        String users = Files.readString(keyFile);
        replace(keyFile, users + users.replace(Fleet.LOCAL_OPERATOR + ";", "rolf;"));
        PasswordLogin login = new PasswordLogin(fleet.console("one"), "rolf", Keycloak.SECRET);

        replace(keyFile, users);

        patiently().until(() -> login.status() == 401);
        assertThat(fleet.servers.get("one").output()).doesNotContain("BSTP2100W");
    }

    /** The console leaves a file alone that was written a moment ago. */
    private static void replace(Path file, String content) throws Exception {
        Path next = Files.writeString(file.resolveSibling("next"), content);
        Files.move(Files.setLastModifiedTime(next, FileTime.fromMillis(0)), file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    @Order(4)
    void aTeamSeesOnlyItsPortWhicheverWayItLogsIn() throws Exception {
        signIn("paula", "");
        assertOnlyPaymentsAreSeen();

        logInWithPassword(Fleet.LOCAL_TEAM_MEMBER, url(""));
        assertOnlyPaymentsAreSeen();
    }

    @Test
    @Order(5)
    void withoutTheDatabaseDeliveriesGoOnAndEachServerStopsItsOwnPort() throws Exception {
        signIn("olga", "");
        assertBothServersAnswer("api/session", 200);
        fleet.database.stop("immediate");
        try {
            awaitJournals(false);
            assertBothServersAnswer("api/ports", 200);
            fleet.send("STOCK", orders(20));
            patiently().untilAsserted(() -> assertThat(fleet.booked()).containsExactlyInAnyOrderElementsOf(orders(20)));

            for (String server : Fleet.SERVERS) {
                logInWithPassword(Fleet.LOCAL_OPERATOR, fleet.console(server) + "port?name=LP.STOCK");
                browser.click("[data-action=stop]");
                browser.click("#confirm-yes");
                patiently().until(() -> state(server, "LP.STOCK").equals("STOPPED"));
            }
        } finally {
            fleet.database.start();
            awaitJournals(true);
        }
    }

    @Test
    @Order(6)
    void thePagesOfAPortThatIsStoppedOnOneServerFitAPhone() throws Exception {
        logInWithPassword(Fleet.LOCAL_OPERATOR, fleet.console("one") + "port?name=LP.STOCK");
        browser.click("[data-action=start][data-server-name=one]");
        patiently().until(() -> state("one", "LP.STOCK").equals("STARTED"));
        try (PageTour tour = new PageTour(browser, fleet.console("one"))) {
            tour.visit("fleet-overview", "", "LP.STOCK");
            tour.visit("fleet-port", "port?name=LP.STOCK", "one", "two");
            tour.visit("fleet-check", "check", "LP.STOCK");
        }
    }

    @Test
    @Order(7)
    void aResendOfThreeThousandOutlivesItsServer() throws Exception {
        fleet.forgetBookings();
        List<String> ids = fleet.send("PAYMENTS.BOQ", orders(3000));
        signIn("olga", "");
        browser.click("tr[data-port='LP.PAYMENTS'] [data-action=stop-everywhere]");
        browser.click("#confirm-yes");
        for (String server : Fleet.SERVERS) {
            patiently().until(() -> state(server, "LP.PAYMENTS").equals("STOPPED"));
            // each server reads the queue for itself, and refuses a selection until it has
            patiently().until(() -> get(fleet.console(server) + RESEND, script).body().contains("Resend 3,000"));
        }

        patiently().untilAsserted(() -> {
            browser.visit(url(RESEND));
            assertThat(browser.texts("h1")).containsExactly("Resend 3,000 messages");
        });
        browser.click("#origin [value='LP.PAYMENTS']"); // they were sent straight to the backout queue
        browser.type("[name=perSecond]", "100"); // leaves half a minute for the kill
        browser.click("[data-action=start-job]");
        String job = patiently().until(browser::url, address -> address.contains("job?id=")).replaceAll(".*=", "");
        // A server that dies while it renews a login takes the only valid refresh token with it.
        browser.visit("about:blank");
        patiently().until(() -> fleet.queueManager.queue("PAYMENTS").depth() > 200);
        String victim = json(url("api/jobs/" + job)).getString("server");
        fleet.servers.get(victim).kill();
        assertThat(fleet.queueManager.queue("PAYMENTS.BOQ").depth()).as("left when its server died").isPositive();

        String survivor = victim.equals("one") ? "two" : "one";
        browser.visit(url("job?id=" + job));
        browser.awaitText("#server", survivor);
        patiently().until(() -> !json(url("api/jobs/" + job)).getString("state").equals("RUNNING"));
        browser.awaitText(".heading .badge", "Done");
        browser.photographForms("fleet-job");
        JsonObject end = json(url("api/jobs/" + job));
        assertThat(end.getInt("done") + end.getInt("inDoubt")).isEqualTo(3000);
        assertThat(fleet.booked()).as("the stop held on both").isEmpty();
        assertThat(auditedIds(job)).containsAll(ids);

        browser.visit(url(""));
        browser.click("tr[data-port='LP.PAYMENTS'] [data-action^=start]");
        patiently().until(() -> fleet.queueManager.queue("PAYMENTS").depth() == 0 && fleet.booked().size() >= 3000);
        assertThat(fleet.booked().stream().sorted()).containsExactlyElementsOf(orders(3000));
        assertThat(fleet.queueManager.queue("PAYMENTS.BOQ").depth()).isZero();
    }

    private static List<String> orders(int count) {
        return IntStream.range(0, count).mapToObj(i -> "ORD-" + (100_000 + i)).toList();
    }

    private static Set<String> auditedIds(String job) throws Exception {
        Set<String> ids = new HashSet<>();
        String before = "";
        while (before != null) {
            JsonObject page = json(url("api/history?kind=ACTION&most=1000&job=" + job + before));
            page.getJsonArray("entries").forEach(entry -> ids.add(entry.asJsonObject().getString("messageId")));
            before = page.isNull("next") ? null : "&before=" + page.get("next");
        }
        return ids;
    }

    private static void awaitJournals(boolean available) {
        for (String server : Fleet.SERVERS) {
            patiently().until(() -> json(fleet.console(server) + "api/journal").getBoolean("available") == available);
        }
    }

    private static void assertOnlyPaymentsAreSeen() {
        browser.awaitText("main", "LP.PAYMENTS");
        assertThat(browser.source()).doesNotContain("LP.STOCK");
        assertBothServersAnswer("api/ports/LP.PAYMENTS", 200);
        assertBothServersAnswer("api/ports/LP.STOCK", 403);
        assertBothServersAnswer("metrics", 403);
        browser.visit(url("port?name=LP.STOCK"));
        browser.awaitText("main", "This needs a role on port LP.STOCK");
        browser.click("nav a[href$=failures]");
        browser.click("#ports a");
        browser.awaitText("h1", "Failed messages of LP.PAYMENTS");
    }

    private static void openLoggedOut(String address) {
        browser.visit("about:blank");
        browser.deleteCookies();
        browser.visit(address);
    }

    private static void signIn(String user, String page) {
        openLoggedOut(url(page));
        browser.click("#single-sign-on");
        browser.type("#username", user);
        browser.type("#password", Keycloak.SECRET, Keys.ENTER);
        browser.awaitText(".bar", user);
    }

    private static void logInWithPassword(String user, String address) {
        openLoggedOut(address);
        browser.type("#user", user);
        browser.type("#password", Keycloak.SECRET, Keys.ENTER);
        browser.awaitText(".bar", user);
    }

    /** Fetches in the browser until the proxy has chosen each server. Every answer must have the status. */
    private static void assertBothServersAnswer(String path, int status) {
        Set<String> answers = new HashSet<>();
        patiently().until(() -> {
            answers.add((String) browser.run("return fetch(arguments[0]).then(answer => "
                    + "answer.headers.get('X-Server') + ' ' + answer.status)", url(path)));
            return answers.size() > 1;
        });
        assertThat(answers).containsOnly("one " + status, "two " + status);
    }

    private static String command(String... words) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int exit = new CommandTree().execute(out, out, Stream.concat(Stream.of(words),
                Stream.of("--url", url(""))).toArray(String[]::new));
        assertThat(exit).as(output.toString(StandardCharsets.UTF_8)).isZero();
        return output.toString(StandardCharsets.UTF_8);
    }

    private static String state(String server, String port) throws Exception {
        return json(fleet.console(server) + "api/ports/" + port).getString("state");
    }

    private static JsonObject json(String address) throws Exception {
        HttpResponse<String> answer = get(address, script);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.createReader(new StringReader(answer.body())).readObject();
    }

    private static HttpResponse<String> get(String address, String token) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create(address)).timeout(Installation.PATIENCE)
                .header("Authorization", "Bearer " + token).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String url(String page) {
        return fleet.proxy.console() + page;
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofMillis(250));
    }
}
