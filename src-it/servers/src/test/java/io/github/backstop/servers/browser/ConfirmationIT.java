// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A tick and a confirmation stay with their messages while the list changes. */
@Tag("console")
@ExtendWith(Installation.Shared.class)
class ConfirmationIT {

    private static final List<String> QUEUES = List.of("CRATES", "PALLETS", "PARCELS");
    private static final String ROWS = "main tbody tr";
    private static final String START_JOB = "[data-action=start-job]";

    private static Installation installation;
    private static Browser browser;

    @BeforeAll
    static void failTenOrdersOnEachPort(Installation shared) throws Exception {
        installation = shared;
        browser = shared.browser();
        Path directory = Files.createTempDirectory(Installation.TARGET, "confirmation");
        Files.writeString(directory.resolve("outage"), "");
        try (JMSContext context = shared.connect()) {
            for (String queue : QUEUES) {
                shared.queueManager().mqsc("""
                        DEFINE QLOCAL(%1$s.BOQ)
                        DEFINE QLOCAL(%1$s.TRASH)
                        DEFINE QLOCAL(%1$s) BOTHRESH(1) BOQNAME(%1$s.BOQ)
                        """.formatted(queue));
                IntStream.range(0, 10).forEach(i -> Incident.send(context, queue, "ORD-90" + i, "customer"));
            }
        }
        shared.server().asadmin("deploy", ShopApplication.write(directory, QUEUES).toString());
        await().until(() -> QUEUES.stream().allMatch(queue -> depth(queue) == 10));
        shared.awaitConsole();
        shared.logIn(Installation.OPERATOR, "");
    }

    @AfterAll
    static void undeploy() throws Exception {
        browser.visit("about:blank");
        installation.server().asadmin("undeploy", "shop");
    }

    @Test
    void afterADeleteBackShowsNoTickOnTheRowsThatMovedUp() {
        List<String> orders = openList("CRATES", 10);
        // A lock keeps the page out of the browser's cache, so that Back loads it again and restores its form.
        browser.run("navigator.locks.request('list', () => new Promise(() => {}))");
        tick(2, 4);
        browser.click("[value=delete]");
        browser.awaitText("#ports, #queues", "LP.CRATES", "CRATES.BOQ");
        assertThat(browser.texts("#first-messages tbody td:nth-child(2)"))
                .containsExactlyInAnyOrder(orders.get(1), orders.get(3));
        browser.click("[name=confirm]");
        browser.click(START_JOB);
        browser.awaitText("#live .badge, #done", "Done\n2");

        browser.back();

        browser.awaitCount(ROWS, 8);
        assertThat(ticked()).isEmpty();
    }

    @Test
    void aColleaguesDeleteMovesNoTickAndRefusesTheConfirmation() throws Exception {
        List<String> orders = openList("PALLETS", 10);
        tick(2);
        browser.click("[value=delete]");
        browser.awaitText("h1", "Delete 1 message");
        take("PALLETS", orders.get(0));
        // A confirmation by conditions reads the queue again.
        browser.run("return fetch('confirm?port=LP.PALLETS').then(answer => answer.status)");

        browser.click("[data-back]");

        browser.awaitCount(ROWS, 9);
        assertThat(ticked()).isEmpty();

        browser.visit(installation.url("failures?port=LP.PALLETS"));
        browser.click(".groups .danger");
        browser.awaitText("main", "Delete 9 messages", "LP.PALLETS", "PALLETS.BOQ", "And 4 more");
        browser.awaitCount(".facts .pattern", 1);
        browser.photographForms("confirm-delete");
        take("PALLETS", orders.get(1));
        browser.click("[name=confirm]");
        browser.click(START_JOB);

        browser.awaitText("form output", "Nothing was done", "now has 8 messages", "reload the page");
        assertThat(depth("PALLETS")).isEqualTo(8);
    }

    @Test
    void aPortThatStopsMovesNoTickOnTheOverview() {
        browser.visit(installation.url(""));
        browser.click("[aria-label='Select LP.CRATES']");
        browser.click("tr[data-port='LP.PARCELS'] th a");
        browser.click("[data-action=stop]");
        browser.click("#confirm-yes");
        browser.awaitText("main", "Stopped");

        browser.back();

        // The missing ports of earlier tests may be above both.
        browser.awaitCount("tr[data-port='LP.PARCELS'] ~ tr[data-port='LP.CRATES']", 1);
        assertThat(browser.texts(ROWS + ":has(:checked) th")).isEmpty();
    }

    @Test
    void aRefusedExportOrDownloadIsAPage() {
        openList("PARCELS", 10);
        tick(1);
        browser.click("[value=export]");
        browser.awaitText("h1", "Export 1 message");
        installation.queueManager().mqsc("ALTER QLOCAL(PARCELS.BOQ) GET(DISABLED)");
        try {
            browser.click("main form .primary");
            browser.awaitText("main", "Request refused", "MQRC_GET_INHIBITED");
        } finally {
            installation.queueManager().mqsc("ALTER QLOCAL(PARCELS.BOQ) GET(ENABLED)");
        }

        browser.visit(installation.url("api/failed-message/body?id=ID:" + "ab".repeat(24)));
        browser.awaitText("main", "Not found", "is not on a backout or dead-letter queue");
        browser.click("main .button");
        browser.awaitText("h1", "History");
    }

    @Test
    void aRefusedActionSpeaksOfThePage() {
        Object earlierToken = browser.run("return fetch(arguments[0]).then(answer => answer.json())"
                + ".then(session => session.token)", installation.url("api/session"));
        installation.logIn(Installation.OPERATOR, "dead-letters?name=LP.PARCELS");
        browser.type("#most", "0");
        browser.click("[data-action=try-redrive]");
        browser.awaitText("#answer", "invalid value '0' for \"Message limit\"");

        browser.run("document.getElementById('main').dataset.token = arguments[0]", earlierToken);
        browser.click("[data-action=try-redrive]");
        browser.awaitText("#answer", "Nothing was done", "Reload the page");
    }

    private static List<String> openList(String queue, int size) {
        await().untilAsserted(() -> {
            browser.visit(installation.url("messages?port=LP." + queue));
            assertThat(browser.texts(ROWS)).hasSize(size).noneMatch(row -> row.contains("Cause not known"));
        });
        return browser.texts(ROWS + " td:nth-child(3)");
    }

    private static void tick(int... rows) {
        IntStream.of(rows).forEach(row -> browser.click(ROWS + ":nth-child(" + row + ") input"));
    }

    /** The browser restores a form once the page has loaded. */
    private static List<String> ticked() {
        browser.awaitTrue("the page", "return document.readyState === 'complete'");
        return browser.texts(ROWS + ":has(:checked) td:nth-child(3)");
    }

    private static void take(String queue, String order) throws Exception {
        try (JMSContext context = installation.connect()) {
            assertThat(context.createConsumer(context.createQueue(queue + ".BOQ"), "JMSCorrelationID = '" + order + "'")
                    .receiveNoWait()).isNotNull();
        }
    }

    private static int depth(String queue) {
        return installation.queueManager().queue(queue + ".BOQ").depth();
    }
}
