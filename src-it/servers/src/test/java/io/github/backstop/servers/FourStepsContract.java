// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The production guide's four steps from a cell to a clean check, on one kind of server. */
@Tag("tools")
@Timeout(value = 40, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
abstract class FourStepsContract {
    /** Only what finds Java, and keeps Payara's H2 on the loopback address. */
    static final String EMPTY_ENVIRONMENT =
            "env -i PATH=\"$PATH\" JAVA_HOME=\"$JAVA_HOME\" JAVA_TOOL_OPTIONS=\"$JAVA_TOOL_OPTIONS\" ";
    private static final String PROFILE = " --profile production";
    private static final Map<String, String> BACKOUT_QUEUES = Map.of("OrderPort", "SHOP.ORDERS.BOQ",
            "PaymentPort", "SHOP.PAYMENTS.BOQ", "PricePort", "TOPIC.prices.BOQ");

    MigratedShop migrated;
    Installation shop;
    private final List<String> sent = new ArrayList<>();

    /** The server may have the first port. */
    abstract void prepareTheServer() throws Exception;

    abstract void install() throws Exception;

    abstract void restartFromAnEmptyEnvironment() throws Exception;

    abstract int httpPort();

    /** Ends the server in any state, also if it has not been started. */
    abstract void endTheServer();

    @BeforeEach
    void prepare(@TempDir Path temporary) throws Exception {
        migrated = new MigratedShop(getClass().getSimpleName(), temporary);
        shop = migrated.shop;
    }

    @AfterEach
    void end() throws Exception {
        try {
            endTheServer();
        } finally {
            migrated.close();
        }
    }

    @Test
    void fourStepsLeadToACleanCheck() throws Exception {
        prepareTheServer();
        migrated.migrate(PROFILE);
        migrated.handOverTheMqsc();
        migrated.completeTheSubscription();
        install();
        assertThat(console().run("ports")).as("the trial has gone").doesNotContain("LP.ORDERS");
        if (console().run("fleet --missing").contains("LP.ORDERS")) {
            console().run("retire LP.ORDERS");
        }
        commitAndPassTheCheck();

        restartFromAnEmptyEnvironment();
        commitAndPassTheCheck();
        poisonIsMovedDeletedAndBroughtBack();
    }

    private void poisonIsMovedDeletedAndBroughtBack() throws Exception {
        sendToEachBean("poison");
        // The other two beans name their poison. The subscriber would retry for 15 minutes.
        MatchResult id = await().pollInterval(Duration.ofSeconds(2)).until(() -> Pattern.compile("ID:\\p{XDigit}{48}")
                .matcher(console().run("show PricePort")).results().findFirst(), Optional::isPresent).orElseThrow();
        eventually(() -> console().run("move PricePort " + id.group()));
        for (Map.Entry<String, String> port : BACKOUT_QUEUES.entrySet()) {
            String selection = "--port " + port.getKey() + " --place BACKOUT";
            eventually(() -> assertThat(shop.queues().texts(port.getValue())).containsExactly("poison"));
            eventually(() -> assertThat(console().run("failed-messages " + selection)).contains("NumberFormat"));

            String job = console().deleteFailed(selection);
            assertThat(shop.queues().texts(port.getValue())).isEmpty();

            console().run("job-undo " + job);
            assertThat(shop.queues().texts(port.getValue())).containsExactly("poison");
        }
    }

    private void sendToEachBean(String text) {
        shop.queues().send("SHOP.ORDERS", List.of(text));
        shop.queues().send("SHOP.PAYMENTS", List.of(text));
        shop.queues().publish("prices", text);
    }

    private void commitAndPassTheCheck() {
        await().atMost(ServerProcess.LONGEST_START).pollInterval(Duration.ofSeconds(2)).ignoreExceptions()
                .untilAsserted(() -> assertThat(console().run("ports")).containsPattern("PricePort +(?i)started"));
        String number = String.valueOf(sent.size());
        sent.add(number);
        sendToEachBean(number);
        eventually(() -> {
            for (String table : List.of("booked", "payment", "price")) {
                assertThat(shop.database().query("select body from " + table)).as(table)
                        .containsExactlyInAnyOrderElementsOf(sent);
            }
            assertThat(shop.queues().texts("SHOP.REPLIES")).containsExactlyInAnyOrderElementsOf(sent);
        });
        eventually(() -> assertThat(console().run("check")).contains("Passed: 0 errors and 0 warnings for 3 ports")
                .doesNotContain("SUBSCRIPTION_ACCESS", "DATA_SOURCE_NOT_VERIFIED"));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    private ConsoleAccess console() {
        return shop.console(httpPort());
    }

    void runAndCheckSockets(String script, String server) {
        migrated.run(script);
        assertThat(ListeningSockets.of(shop.processesOf(server))).allMatch(ListeningSockets::isLoopback);
    }
}
