// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.Command;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** What every server must get right with text beyond ASCII. Each has its own defaults for requests and responses. */
final class AccentedPort {
    /** Of the tests' operators. */
    static final String PASSWORD = "Grün§12";
    static final String QUEUE = "AUFTRAEGE";
    private static final String PORT = "Aufträge";
    private static final String CUSTOMER = "José 檜山 😀";
    private static final String TEXT = "Müller & O'Brien 订单 C:\\in a~b 😀";
    private static final String ROWS = "main tbody tr";

    private final Path directory;
    private final EmbeddedQueueManager queueManager;

    AccentedPort(Path parent, EmbeddedQueueManager queueManager) throws IOException {
        directory = Files.createTempDirectory(parent, "checks");
        this.queueManager = queueManager;
        queueManager.mqsc("""
                DEFINE QLOCAL(%1$s.BOQ)
                DEFINE QLOCAL(%1$s.TRASH)
                DEFINE QLOCAL(%1$s) BOTHRESH(1) BOQNAME(%1$s.BOQ)
                """.formatted(QUEUE));
    }

    Path application() throws IOException {
        return ShopApplication.writeChecks(directory, QUEUE, PORT);
    }

    /** Needs the application, and {@code backstop.messages.edit}. */
    void check(Browser browser, String console, String user, JMSContext sender) throws Exception {
        sender.createProducer().setProperty("customer", CUSTOMER).send(sender.createQueue(QUEUE), TEXT);
        sender.createProducer().setProperty("customer", "Meier")
                .send(sender.createQueue("queue:///" + QUEUE + "?CCSID=819"), "Muller");
        await().until(() -> queueManager.queue(QUEUE + ".BOQ").isSettledAt(2));

        browser.deleteCookies();
        browser.visit(console + "port?name=" + URLEncoder.encode(PORT, StandardCharsets.UTF_8));
        browser.type("#user", user);
        browser.type("#password", PASSWORD, Keys.ENTER);
        browser.awaitText("h1", PORT);
        browser.visit(console);
        browser.click(By.linkText(PORT));
        browser.awaitText("h1", PORT);
        browser.click("[data-action^=stop]");
        browser.click("dialog button[value=yes]");
        browser.awaitText(".heading", "Stopped");
        browser.click("[data-action^=start]");
        browser.awaitText(".heading", "Started");

        find(browser, console, "Müller");
        find(browser, console, "订单");
        editAndResend(browser);
        replaceByAFile(browser, console);
        checkMetrics(console, user);
    }

    private static void find(Browser browser, String console, String text) {
        browser.visit(console);
        browser.type("#find", text, Keys.ENTER);
        browser.awaitText("#search", "Searched");
        browser.awaitText(ROWS, CUSTOMER, PORT);
        browser.awaitCount(ROWS, 1);
        assertThat(browser.run("return document.querySelector('main [name=text]').value")).isEqualTo(text);
    }

    private void editAndResend(Browser browser) {
        browser.click(ROWS + " a");
        browser.awaitText("#cause", "nicht geprüft: " + CUSTOMER);
        browser.awaitText("#body", TEXT);
        browser.click(By.linkText("Edit and resend"));
        browser.awaitCount("textarea", 1);
        // The driver cannot type an emoji.
        browser.run("document.querySelector('textarea').value += arguments[0]", " 受注 👍 geprüft");
        browser.click("[data-action=edit-and-resend]");
        await().untilAsserted(() -> assertThat(directory.resolve("booked")).content(StandardCharsets.UTF_8)
                .isEqualTo(TEXT + " 受注 👍 geprüft"));
    }

    /** The message is in Latin-1, and the file as Notepad saves it. */
    private void replaceByAFile(Browser browser, String console) throws IOException {
        Path file = Files.writeString(directory.resolve("order.txt"), "\ufeffMöller geprüft");
        browser.visit(console);
        browser.type("#find", "Meier", Keys.ENTER);
        browser.awaitText("#search", "Searched");
        browser.awaitCount(ROWS, 1);
        browser.click(ROWS + " a");
        browser.awaitText("#body", "CCSID 819");
        browser.click(By.linkText("Edit and resend"));
        browser.type("input[type=file]", file.toAbsolutePath().toString());
        browser.click("[data-action=edit-and-resend]");
        await().untilAsserted(() -> assertThat(directory.resolve("booked")).content(StandardCharsets.UTF_8)
                .isEqualTo("Möller geprüft"));
    }

    private void checkMetrics(String console, String user) throws Exception {
        Path metrics = Files.write(directory.resolve("metrics"),
                new PasswordLogin(console, user, PASSWORD).read(console + "metrics"));

        new Command(directory, "promtool", "sh", "-c", "promtool check metrics < metrics").run();
        assertThat(metrics).content(StandardCharsets.UTF_8).contains("port=\"" + PORT + "\"");
    }
}
