// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static io.github.backstop.servers.browser.Installation.OPERATOR;
import static io.github.backstop.servers.browser.Installation.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** An operator works through the {@link Incident} after a restart of the server. The tests are one story, in order. */
@Tag("console")
@ExtendWith(Installation.Shared.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IncidentIT {

    private static final String ROWS = "main tbody tr";
    private static final String START_JOB = "[data-action=start-job]";

    private static Installation installation;
    private static Browser browser;
    private static Incident incident;

    @BeforeAll
    @Timeout(1200)
    static void stageAndRestart(Installation shared) throws Exception {
        installation = shared;
        browser = shared.browser();
        incident = new Incident(shared);
        browser.visit("about:blank"); // nobody watches while it happens
        incident.stage();
        shared.restart();
        browser.errors();
    }

    @AfterAll
    static void undeploy() throws Exception {
        installation.server().asadmin("undeploy", "shop");
    }

    @AfterEach
    void noScriptFailedOrBrokeThePolicy() {
        assertThat(browser.errors()).allMatch(error -> error.matches(".*responded with a status of 40[39].*"));
    }

    @Test
    @Order(1)
    void theWorstPortShowsWithNoClickAndAllThirtyFitTheScreen() throws Exception {
        browser.deleteCookies();
        browser.visit(installation.url(""));
        browser.awaitCount("#password", 1);
        SignIn.checkLoginPage(browser, "payara");
        installation.logIn(OPERATOR, "");

        browser.awaitText(".heading", "30 ports, all started");
        browser.awaitText(ROWS + ".attention:first-child", "LP.PAYMENTS", "1,500 of 3,000");
        browser.awaitCount(".notice, .indexing", 0);
        assertThat(browser.title()).startsWith("3,000 failed");
        assertThat(browser.texts(ROWS)).hasSize(30);
        assertThat((Long) browser.run("return document.documentElement.scrollHeight")).isLessThanOrEqualTo(900);
    }

    @Test
    @Order(2)
    void findsOneOrderByItsNumberWithItsCause() throws Exception {
        browser.type("#find", "ORD-102500", Keys.ENTER);
        browser.awaitText("#search", "Searched 3,000");
        browser.awaitCount(ROWS, 1);
        browser.click(ROWS + " a");

        browser.awaitText("#cause", "could not book ORD-102500", "SQLException: connection pool exhausted",
                "BookingBean.book", "Delivery 1");
        browser.awaitText("#body", "\"order\": \"ORD-102500\",\n  \"amount\": 129.90", "CARDHOLDER");
        assertThat(download(By.linkText("Download"))).startsWith("{\"order\":\"ORD-102500\"").endsWith("}}");
    }

    @Test
    @Order(3)
    void aViewerCanNeitherSeeNorSearchBodies() {
        String message = page();
        installation.logIn(VIEWER, message);
        browser.awaitText("main", "IllegalStateException: (text hidden)", "Only operators can see message bodies");
        assertThat(browser.source()).doesNotContain("CARDHOLDER", "could not book", "Resend");

        for (String path : List.of("messages?body=CARDHOLDER", "api/failed-messages?body=CARDHOLDER",
                "api/failed-messages/export?all=true", "confirm?all=true", message.replace("message?", "edit?"),
                message.replace("message?", "api/failed-message/body?"))) {
            assertThat(browser.run("return fetch(arguments[0]).then(r => r.status)", path)).as(path).isEqualTo(403L);
        }
        browser.type("#find", "CARDHOLDER", Keys.ENTER);
        browser.awaitText("#list", "No matches in what could be read");

        installation.logIn(OPERATOR, page());
        browser.awaitText(".range", "1–50 of 3,000");
    }

    @Test
    @Order(4)
    void resendsOneCauseInFourClicksAndExactlyThoseAreProcessedOnce() throws Exception {
        incident.endOutage();
        visit("");
        int before = browser.clicks();

        browser.click(By.linkText("3,000"));
        browser.awaitText(".groups .count", "1,500\n1,000\n500");
        browser.awaitText(".groups", "connection pool exhausted");
        browser.click(ofGroup("NoSuchElementException", "Resend"));
        browser.awaitText("main", "Resend 500 messages", "PAYMENTS");
        browser.click(START_JOB);
        awaitJob("Done", "500");

        assertThat(browser.clicks() - before).isLessThanOrEqualTo(4);
        visit("port?name=LP.PAYMENTS");
        browser.awaitText(".numbers", "(CURDEPTH)\n0", "Delivered\n500", "Committed\n500", "Moved by the port\n0");
        assertThat(incident.booked()).containsExactlyInAnyOrderElementsOf(Incident.ordersWith("customer"));
        assertThat(List.of(depth("PAYMENTS"), depth("PAYMENTS.BOQ"))).containsExactly(0, 2500);
    }

    @Test
    @Order(5)
    void pagesAndFiltersAreInTheUrl() {
        visit("messages?property=fault%3Dcurrency");
        browser.awaitText(".range", "1–50 of 1,000");
        browser.click("[rel=next]");
        browser.awaitText(".range", "51–100 of 1,000");
        browser.reload();
        browser.awaitText(".range", "51–100 of 1,000");

        visit("messages?from=2020-01-01T08:00:00Z");
        browser.type("#correlationId", "ORD-102999", Keys.ENTER);
        browser.awaitCount(ROWS, 1);
        assertThat(browser.url()).contains("from=2020-01-01T08%3A00%3A00");
        visit("messages?to=2020-01-01T08:00:00Z");
        browser.awaitText("#list", "No messages match");
    }

    @Test
    @Order(6)
    void aSlowSearchCanBeCancelledAndALateAnswerReplacesNoOtherView() {
        installation.network().whileHeld(() -> {
            visit("messages?body=nowhere");
            browser.awaitCount("#search progress", 1);
            browser.click("[data-action=cancel-search]");
            browser.awaitText("#search", "Search cancelled");

            visit("port?name=LP.PAYMENTS");
            browser.awaitText("#list", "Loading");
            browser.click(By.linkText("Backed out"));
            browser.awaitText(".range", "of 2,500");
        });
        browser.run("return fetch('port/messages?name=LP.PAYMENTS').then(r => r.status)");
        assertThat(browser.texts(ROWS)).hasSize(50);
        browser.reload();
        browser.awaitText(".range", "of 2,500");
    }

    @Test
    @Order(7)
    void aMoveHasADryRunARateAndCanBeCancelled() {
        visit("failures");
        browser.click(ofGroup("IllegalArgumentException", "Move"));
        browser.type("#target", "PARKED");
        browser.type("#most", "20");
        browser.click("[data-action=dry-run]");
        awaitJob("Done", "20");
        assertThat(depth("PARKED")).isZero();

        browser.type("#perSecond", "0.001");
        browser.click(START_JOB);
        awaitJob("Running", "1");
        browser.click("[data-action=cancel-job]");
        awaitJob("Cancelled", "1");
        assertThat(depth("PARKED")).isOne();
    }

    @Test
    @Order(8)
    void aSelectionIsExportedAndThenDeletedWithEveryIdInTheAudit() throws Exception {
        int before = depth("PAYMENTS.BOQ");
        visit("messages");
        List<String> ids = browser.texts(ROWS + " code");
        browser.click("#select-all");
        browser.click("[value=export]");
        browser.awaitText("h1", "Export 50 messages");
        assertThat(download(By.cssSelector(".sheet .primary"))).hasSizeGreaterThan(50 * 100);

        visit(page().replace("verb=export", "verb=delete"));
        browser.click(START_JOB);
        browser.awaitCount("[name=confirm]:invalid", 1);
        assertThat(depth("PAYMENTS.BOQ")).isEqualTo(before);
        browser.click("[name=confirm]");
        browser.click(START_JOB);
        awaitJob("Done", "50");
        assertThat(depth("PAYMENTS.BOQ")).isEqualTo(before - 50);
        browser.click(By.linkText("Audit of this job"));
        browser.awaitText("h1", "History");
        // the journal is written in the background, and this page does not refresh itself
        await().untilAsserted(() -> {
            browser.reload();
            assertThat(String.join("\n", browser.texts(ROWS))).contains(ids.toArray(String[]::new));
        });
    }

    @Test
    @Order(9)
    void aSharedQueueAsksForATargetOnlyWhereTheOriginIsUnknown() throws Exception {
        incident.beginOutage();
        try (JMSContext context = installation.connect()) {
            Incident.send(context, "REFUNDS", "REF-1", "database");
            MQQueue withoutJmsHeader = new MQQueue("REFUNDS.BOQ");
            withoutJmsHeader.setTargetClient(WMQConstants.WMQ_CLIENT_NONJMS_MQ);
            context.createProducer().send(withoutJmsHeader, "RETURN 4711".getBytes("IBM500"));
        }
        visit("");
        browser.awaitText("[data-port='LP.REFUNDS'] [data-label='Backed out']", "2");
        browser.click("[aria-label='Select LP.REFUNDS']");
        browser.click("[aria-label='Select LP.RETURNS']");
        browser.click("[data-action=stop-selected]");
        browser.click("#confirm-yes");
        browser.awaitCount("[data-state=Stopped]", 2);

        visit("messages?port=LP.RETURNS");
        browser.awaitCount(ROWS, 1);
        browser.click(ROWS + " a");
        browser.awaitText("#cause", "Cause not known");
        browser.click("#charset [value=IBM500]");
        browser.click("#body button");
        browser.awaitText("#body pre", "d9 c5 e3", "RETURN 4711");

        visit("confirm?verb=delete&port=LP.REFUNDS");
        browser.awaitText("main", "Delete 1 message", "Left alone: 1 message of unknown origin on REFUNDS.BOQ");

        visit("messages?queue=REFUNDS.BOQ");
        browser.click(By.linkText("Resend all"));
        browser.awaitText("main", "The origin of 1 message is unknown", "(REFUNDS)", "(RETURNS)");
        browser.type("#target", "RETURNS");
        browser.click(START_JOB);
        await().until(() -> depth("REFUNDS") == 1 && depth("RETURNS") == 1);
    }

    @Test
    @Order(10)
    void aStoppedPortShowsCauseAndRemedyAndSeveralPortsStartInOneStep() throws Exception {
        visit("");
        browser.click("[aria-label='Select LP.REFUNDS']");
        browser.click("[aria-label='Select LP.SHIPPING']");
        try (JMSContext context = installation.connect()) {
            Incident.send(context, "SHIPPING", "<b>Привет \u202eabc", "customer");
            Incident.send(context, "SHIPPING", "SHIP-2", "none");
        }
        String first = ROWS + ":first-child";
        browser.awaitText(first, "LP.SHIPPING", "Stopped by a message at the limit of", "<b>Привет \\u202eabc");
        assertThat(browser.title()).startsWith("1 stopped");
        assertThat(browser.texts(ROWS + ":has(:checked) th")).containsExactly("LP.SHIPPING", "LP.REFUNDS");

        browser.click(first + " summary");
        browser.click(first + " [data-action=move]");
        browser.awaitText(first, "SHIPPING.BOQ", "Next: Start the port.");
        browser.click("[data-action=start-selected]");
        browser.awaitText(".heading", "1 stopped");
        await().until(() -> incident.booked().contains("SHIP-2"));

        visit("failures?port=LP.SHIPPING");
        browser.click(By.linkText("java.util.NoSuchElementException"));
        browser.click("#list tbody a");
        browser.awaitText("#cause", "Delivery 1", "Delivery 5");
    }

    @Test
    @Order(11)
    void editingIsOffUntilItIsEnabled() throws Exception {
        try (JMSContext context = installation.connect()) {
            context.createProducer().send(context.createQueue("REFUNDS.BOQ"), "\nGrüße\n</textarea>");
        }
        visit("messages?queue=REFUNDS.BOQ&body=textarea");
        browser.click(ROWS + " a");
        browser.awaitText("#body", "Grüße");
        assertThat(browser.source()).contains("backstop.messages.edit=true").doesNotContain("Edit and resend");

        installation.server().asadmin("create-system-properties", "backstop.messages.edit=true");
        browser.reload();
        browser.click(By.linkText("Edit and resend"));
        browser.type("[name=target]", "RETURNS");
        browser.run("document.querySelector('textarea').value += ' fixed'");
        browser.click("[data-action=edit-and-resend]");
        browser.awaitText("output.info", "RETURNS");
        assertThat(installation.queueManager().queue("RETURNS").browse()).anyMatch(message ->
                new String(message.data(), StandardCharsets.UTF_8).endsWith("\nGrüße\n</textarea> fixed"));
    }

    @Test
    @Order(12)
    void aResendThatFailsAgainSaysWhyItStopped() {
        visit("failures?port=LP.PAYMENTS");
        browser.click(ofGroup("IllegalArgumentException", "Resend"));
        browser.click(START_JOB);
        browser.awaitText("#live", "Stopped", "again");
    }

    @Test
    @Order(13)
    void pagesFitANarrowWindow() {
        browser.resize(390, 800);
        try {
            for (String page : List.of("", "port?name=LP.SHIPPING&tab=settings", "failures", "messages", "jobs",
                    "confirm?port=LP.PAYMENTS", "history", "explain?port=LP.PAYMENTS")) {
                visit(page);
                assertThat(browser.texts(".problem")).as(page).isEmpty();
                assertThat((Long) browser.run("return document.documentElement.scrollWidth")).as(page)
                        .isLessThanOrEqualTo(390);
            }
        } finally {
            browser.resize(1440, 900);
        }
    }

    private static void visit(String page) {
        browser.visit(installation.url(page));
    }

    private static String page() {
        return browser.url().substring(installation.url("").length());
    }

    private static By ofGroup(String exception, String action) {
        return By.xpath("//tr[contains(., '" + exception + "')]//a[. = '" + action + "']");
    }

    private static void awaitJob(String state, String done) {
        browser.awaitText("#live .badge, #done", state + "\n" + done);
    }

    private static int depth(String queue) {
        return installation.queueManager().queue(queue).depth();
    }

    private static String download(By trigger) throws IOException {
        Path directory = browser.downloadBelow(Installation.TARGET);
        browser.click(trigger);
        return Files.readString(await().until(() -> {
            try (Stream<Path> files = Files.list(directory)) {
                return files.filter(file -> !file.getFileName().toString().matches("\\..*|.*\\.crdownload")
                        && file.toFile().length() > 0).findAny();
            }
        }, Optional::isPresent).orElseThrow());
    }
}
