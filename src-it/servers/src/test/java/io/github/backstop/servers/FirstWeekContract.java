// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.FailingStartBean;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A first week with {@code backstop install}, while messages flow. Only the file and the secrets are edited. */
@Tag("servers")
@Timeout(value = 40, unit = TimeUnit.MINUTES) // several starts; each step has a limit of its own
abstract class FirstWeekContract {
    private static final String ORDERS = "LP.ORDERS";
    private static final String REFUNDS = "LP.REFUNDS";
    private static final String RETURNS = "LP.RETURNS";

    DescribedShop team;
    Installation shop;
    private SteadyOrders orders;
    private Chat chat;

    /** Returns the directory of this test's copy of the server, as {@link Installation#install} names it. */
    abstract String server();

    /** Installs the server, and starts it if {@code install} needs that. */
    abstract void prepareTheServer() throws Exception;

    /** Returns what follows {@code backstop install} and its options, such as {@code liberty DIRECTORY}. */
    abstract String arguments();

    abstract int httpPort();

    /** Goes on after the week, for what only this server has. The file and the server agree. */
    void afterTheWeek() throws Exception {
    }

    @BeforeEach
    void prepare(@TempDir Path temporary) throws Exception {
        team = new DescribedShop(getClass().getSimpleName(), temporary);
        shop = team.shop;
        chat = new Chat();
        team.setSecret("BACKSTOP_WEBHOOK_URL", chat.url());
        orders = new SteadyOrders(shop);
    }

    @AfterEach
    void end() throws Exception {
        try {
            orders.close();
            shop.processesOf(server()).forEach(ProcessHandle::destroyForcibly);
        } finally {
            chat.close();
            team.close();
        }
    }

    @Test
    void theFirstWeekNeedsOnlyTheFileAndTheSecrets() throws Exception {
        prepareTheServer();
        team.addPort("REFUNDS", false);
        orders.add("ORDERS");
        orders.add("REFUNDS");
        install("");
        assertThat(ListeningSockets.of(shop.processesOf(server()))).allMatch(ListeningSockets::isLoopback);
        assertAllIsWell();
        assertThat(sparing(List.of(ORDERS, REFUNDS), () -> install(""))).contains("Nothing to change.")
                .doesNotContain("Keep ");

        changeRetryFor();
        addAPort();

        team.changeThePasswords();
        assertThat(install("")).contains("Store DB_PASSWORD, MQ_PASSWORD (");
        assertAllIsWell();
        chat.awaitTest(() -> console().run("test-webhook"));

        replaceTheDriver();
        releaseAndGoBack();

        assertThat(sparing(List.of(ORDERS, REFUNDS, RETURNS), () -> install(""))).contains("Nothing to change.")
                .doesNotContain("Keep ");
        assertThat(team.run("grep -rlF " + CheckedLogins.SECRET + " " + server() + " --include=record.json "
                + "--include='*.xml' --include='*.log' || true")).as("files with a secret").isEmpty();
        team.assertOnlyTheOwnerReadsSecrets();
        afterTheWeek();
        shareTheJournal();
    }

    private void shareTheJournal() throws Exception {
        team.addTheJournal();
        install("");
        assertAllIsWell();
        assertThat(shop.database().query("select distinct port from backstop_known_port"))
                .containsExactlyInAnyOrder(ORDERS, REFUNDS, RETURNS);
        assertThat(install("")).contains("Nothing to change.");
    }

    private void changeRetryFor() throws Exception {
        shop.change(DescribedShop.FILE, "queueName: ORDERS\n", "queueName: ORDERS\n    retryFor: 60\n");
        assertThat(sparing(List.of(ORDERS, REFUNDS), () -> install("--dry-run")))
                .contains("Change port LP.ORDERS (interrupts ", "retryFor: 60");
        assertThat(retryFor()).isEqualTo("900");

        sparing(List.of(REFUNDS), () -> install(""));
        assertThat(retryFor()).isEqualTo("60");
    }

    /** At first, the new queue's threshold does not suit the port. */
    private void addAPort() throws Exception {
        team.addPort("RETURNS", true);
        shop.queues().mqsc("ALTER QLOCAL(RETURNS) BOTHRESH(3)");
        assertThat(sparing(List.of(ORDERS, REFUNDS), this::failToInstall)).contains(RETURNS, "BOTHRESH");
        assertThat(portsAndStarts()).doesNotContainKey(RETURNS);

        shop.queues().mqsc("ALTER QLOCAL(RETURNS) BOTHRESH(0)");
        orders.add("RETURNS");
        sparing(List.of(ORDERS, REFUNDS), () -> install(""));
    }

    private void replaceTheDriver() throws Exception {
        assertThat(orders.next("driver", "REFUNDS")).isEqualTo("first");
        team.replaceTheDriver();
        install("");
        assertAllIsWell();
        assertThat(retryFor()).isEqualTo("60");
        assertThat(orders.next("driver", "REFUNDS")).isEqualTo("fixed");
    }

    private void releaseAndGoBack() throws Exception {
        List<String> others = List.of(ORDERS, RETURNS);
        team.release("REFUNDS", 2);
        sparing(others, () -> install(""));
        assertThat(orders.next("build", "REFUNDS")).isEqualTo("2");

        team.release("REFUNDS", 3, FailingStartBean.class);
        sparing(others, this::failToInstall);
        assertThat(orders.next("build", "REFUNDS")).isEqualTo("2");

        sparing(others, () -> install("--previous"));
        assertThat(orders.next("build", "REFUNDS")).isEqualTo("1");
        team.release("REFUNDS", 1);
    }

    String install(String options) {
        return team.run(command(options));
    }

    String command(String options) {
        return "bin/backstop install --file " + DescribedShop.FILE + " " + options + " " + arguments();
    }

    private String failToInstall() {
        String output = team.run(command("") + " || echo exit code $?");
        assertThat(output).endsWith("back at its earlier set-up.\nexit code 1\n");
        return output;
    }

    /** Returns the output of a step that must stop none of these ports. */
    String sparing(List<String> ports, Callable<String> step) throws Exception {
        Map<String, String> before = portsAndStarts();
        String output = step.call();
        assertAllIsWell();
        Map<String, String> after = portsAndStarts();
        ports.forEach(port -> assertThat(after.get(port)).as(port + " after\n" + output).startsWith("STARTED")
                .isEqualTo(before.get(port)));
        return output;
    }

    private Map<String, String> portsAndStarts() throws IOException, InterruptedException {
        Map<String, String> states = new TreeMap<>();
        for (Object one : console().json("api/ports").getJSONArray("ports")) {
            JSONObject port = (JSONObject) one;
            states.put(port.getString("name"), port.getString("state") + " since " + port.getString("stateSince"));
        }
        return states;
    }

    /** Returns the value in force on LP.ORDERS. */
    String retryFor() throws IOException, InterruptedException {
        return console().json("api/ports/" + ORDERS).getJSONObject("settings").getString("retryFor");
    }

    void assertAllIsWell() {
        orders.assertNoneLostOrDoubled();
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() ->
                assertThat(console().run("check")).contains("Passed: 0 errors and 0 warnings"));
    }

    ConsoleAccess console() {
        return shop.console(httpPort());
    }
}
