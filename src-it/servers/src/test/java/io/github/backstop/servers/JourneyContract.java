// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes one installation from the first port to production and through its second day, with the manual's commands.
 * Each runs in a shell without variables, and the queue manager and the database check their passwords.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
abstract class JourneyContract {
    static final String FIRST_PORT = "guide/first-port.md";
    static final String PRODUCTION = "guide/production.md";
    /** Begins each password, so that a search finds it however it is quoted. */
    static final String SECRET = "Secret7";

    Installation shop;
    Chat chat;
    final List<String> sent = new ArrayList<>();
    private CheckedLogins logins;

    /** Installs and starts the server, and returns when deploy/sample.jar is deployed. */
    abstract void makeTheFirstPort() throws Exception;

    /** Begins with the first port's server running, and returns when invoices.jar is deployed. */
    abstract void goToProduction() throws Exception;

    abstract void restart() throws Exception;

    /** Saves a property of the port's object, and does what should put it in force. The value may be invalid. */
    abstract void setOnThePort(String property, String value) throws Exception;

    /** Puts the changed settings.sh in force. */
    abstract void applyTheSettings() throws Exception;

    /** Ends the server in any state, also if it has not been started. */
    abstract void endTheServer() throws Exception;

    abstract int httpPort();

    /** Returns the distribution with which the journey begins. */
    Path firstRelease() throws IOException {
        return Distribution.ZIP;
    }

    String operatorPassword() {
        return password("operator");
    }

    String password(String name) {
        return SECRET + " $HOME:a=b'c&" + name;
    }

    @BeforeEach
    void install(@TempDir Path temporary) throws Exception {
        chat = new Chat();
        logins = new CheckedLogins(temporary);
        shop = logins.install(getClass().getSimpleName(), firstRelease(), password("store"));
        shop.export("DB_USER", "clerk");
        changeMqPassword(password("mq"));
        changeDatabasePassword(password("db"));
        shop.export("MQ_KEEP_ORDER", "false");
        shop.export("BACKSTOP_WEBHOOK_URL", chat.url());
        shop.site().write(operatorPassword(), "password");
        shop.site().write("AS_ADMIN_USERPASSWORD=" + operatorPassword(), "operator.password");
        run("chmod 600 password operator.password examples/orders/setup/keys.sh");
        separateTheBeans();
    }

    /** An installation has the user's bean in place of the sample, and the journey needs both. */
    void separateTheBeans() {
        run("mv deploy/sample.jar invoices.jar; cp \"$NEW\"/deploy/sample.jar deploy");
    }

    @AfterEach
    void end() throws Exception {
        try {
            endTheServer();
        } finally {
            chat.close();
            shop.close();
        }
    }

    @Test
    void theSetUpSurvivesItsSecondDay() throws Exception {
        makeTheFirstPort();
        shop.queues().send("ORDERS", List.of("hello"));
        eventually(() -> assertThat(console().run("show LP.ORDERS --json")).contains("\"committed\":1"));

        goToProduction();
        commitAndPassTheCheck("in production");

        restart();
        commitAndPassTheCheck("after a restart");
        chat.awaitTest(() -> console().run("test-webhook"));

        setOnThePort("recoveryInterval", "17");
        awaitInForce("recoveryInterval", "17");
        commitAndPassTheCheck("after a change");

        repairAWrongSetting();
        rotateThePasswords();
        assertOnlyTheOwnerReadsSecrets();
    }

    void repairAWrongSetting() throws Exception {
        setOnThePort("retryFor", "30m");
        assertThat(failTheCheck("retryFor", "30m")).doesNotContain("set profile=production");
        send("during a mistake");

        setOnThePort("retryFor", "1800");
        awaitInForce("retryFor", "1800");
        commitAndPassTheCheck("after a repair");
    }

    private void rotateThePasswords() throws Exception {
        changeDatabasePassword(password("new db"));
        shop.database().execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'clerk'");
        send("during a rotation");
        failTheCheck("password authentication failed");

        changeMqPassword(password("new mq"));
        shop.queues().mqsc("STOP CHANNEL(ORDERS.SVRCONN) MODE(FORCE) STATUS(INACTIVE)");
        failTheCheck("2035");

        applyTheSettings();
        commitAndPassTheCheck("after a rotation");
    }

    private void changeMqPassword(String password) throws IOException {
        logins.setMqPassword(password);
        shop.export("MQ_PASSWORD", password);
    }

    private void changeDatabasePassword(String password) throws IOException, SQLException {
        logins.setDatabasePassword(password);
        shop.export("DB_PASSWORD", password);
    }

    /** Everybody can read the files with the commands' output, so this also finds a secret that was printed. */
    void assertOnlyTheOwnerReadsSecrets() {
        assertThat(run("grep -rlF --exclude='*.[jrew]ar' -e " + SECRET + " -e '" + Chat.HOOK + "' .").lines())
                .isNotEmpty().allSatisfy(name -> assertThat(isPrivate(shop.file(name).normalize())).as(name).isTrue());
    }

    private boolean isPrivate(Path path) throws IOException {
        return !path.equals(shop.site().directory()) && (isPrivate(path.getParent())
                || PosixFilePermissions.toString(Files.getPosixFilePermissions(path)).endsWith("------"));
    }

    void send(String body) {
        sent.add(body);
        shop.queues().send("ORDERS", List.of(body));
    }

    void commitAndPassTheCheck(String body) {
        send(body);
        eventually(() -> assertThat(shop.rows()).containsExactlyInAnyOrderElementsOf(sent));
        eventually(() -> assertThat(console().run("check")).contains("Passed: 0 errors and 0 warnings for 1 port")
                .doesNotContain("ORDER_IMPLIED", "SETTINGS_PENDING", "DATA_SOURCE_NOT_VERIFIED", SECRET));
    }

    /** Returns the report of a check that fails and names the cause. */
    String failTheCheck(String... cause) {
        List<String> reports = new ArrayList<>();
        eventually(() -> {
            ConsoleAccess.Result result = console().attempt("check");
            assertThat(result.out()).as(result.err()).contains(cause).doesNotContain(SECRET);
            assertThat(result.exitCode()).as(result.out()).isOne();
            reports.add(result.out());
        });
        return reports.get(0);
    }

    void awaitInForce(String property, String value) {
        eventually(() -> assertThat(console().run("show LP.ORDERS")).containsPattern(property + "\\W+" + value));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    ConsoleAccess console() {
        return shop.console(httpPort());
    }

    String run(String script) {
        Command command = shell(script);
        command.run();
        return command.text();
    }

    /** The manual has the operator's password within single quotes. */
    Command shell(String script) {
        return shop.freshShell(script.replace("choose-a-password", operatorPassword().replace("'", "'\\''")));
    }
}
