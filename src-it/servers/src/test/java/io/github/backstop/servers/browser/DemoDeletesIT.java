// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.Command;
import io.github.backstop.servers.CurrentJava;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.servers.Site;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Each Delete button of the console in the README's demo, which must have been built. */
@Tag("console")
class DemoDeletesIT {
    private static final Path DEMO = Installation.TARGET.resolve("../../../examples/demo").normalize();
    private static final String DELETE = "[data-action=delete]";
    private static final int DEFAULT_MAXDEPTH = 5000;

    private static ServerProcess demo;
    private static Browser browser;
    private static JMSContext queues;
    private static String console;

    @BeforeAll
    @Timeout(900)
    static void playTheDemoAndLogIn() throws Exception {
        Path work = Files.createTempDirectory(Installation.TARGET, "demo");
        Path built = DEMO.resolve("target");
        demo = new Command(work, "demo", CurrentJava.java(),
                "@" + DEMO.resolve("src/main/payara/java.options"), "-Xmx768m",
                "-Ddemo.ear=" + built.resolve("backstop-demo-sample.ear"),
                "-Ddemo.queues=" + built.resolve("queues"), "-Ddemo.work=" + work, "-Dbackstop.messages.edit=true",
                "-cp", Site.server("payara-embedded.jar") + File.pathSeparator
                        + built.resolve("backstop-demo.jar"), "io.github.backstop.demo.Demo").start();
        demo.awaitOutput("The console: ");
        console = printed("The console: (\\S+)").replace("localhost", "127.0.0.1");
        queues = Installation.connect(Integer.parseInt(printed("DEMO listens on 127.0.0.1:(\\d+)")));
        browser = Browser.open(work.resolve("browser"));
        browser.visit(console);
        browser.type("#user", "operator");
        browser.type("#password", printed("password (\\S+)\\)"), Keys.ENTER);
        browser.awaitText(".bar", "operator");
    }

    private static String printed(String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(demo.output()).results().findFirst().orElseThrow().group(1);
    }

    @AfterAll
    static void end() {
        try (ServerProcess last = demo; Browser second = browser) {
            if (queues != null) {
                queues.close();
            }
        }
    }

    @AfterEach
    void noScriptFailed() {
        assertThat(browser.errors()).allMatch(error -> error.matches(".*responded with a status of 40[149].*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failures?port=LP.CUSTOMS           |                 | tbody a.danger              | CUSTOMS.BACKOUT
            messages?port=LP.CUSTOMS           | tbody [name=id] | .with-selection .danger     | CUSTOMS.BACKOUT
            messages?port=LP.CUSTOMS           | tbody a         | a.danger[href*="id="]       | CUSTOMS.BACKOUT
            port?name=LP.STOCK&tab=DEAD_LETTER |                 | .without-selection a.danger | DEAD.LETTERS
            """)
    void aDeleteOfFailedMessagesIsUndone(String page, String first, String button, String queue) throws Exception {
        List<String> before = ids(queue);
        browser.visit(console + page);
        if (first != null) {
            browser.click(first);
        }
        browser.click(button);
        browser.awaitText("main", "You can undo this");
        browser.click("[name=confirm]");
        browser.click("[data-action=start-job]");

        undo(queue, before);
    }

    @Test
    void aDeleteOfTheMessageThatStoppedAPortIsUndone() throws Exception {
        browser.visit(console + "port?name=LP.ORDERS");

        deleteAndUndo("#live", "ORDERS");
    }

    @Test
    void aDeleteInTheListOfQueuedMessagesAndOnTheirPageIsUndone() throws Exception {
        stopAndSend("INVOICES");
        deleteAndUndo("#list", "INVOICES");

        List<String> before = ids("INVOICES");
        browser.visit(console + "port?name=LP.INVOICES");
        browser.click("#list tbody a");
        browser.click("[data-next] " + DELETE);
        browser.click("#confirm-yes");
        undo("INVOICES", before);
    }

    /** The bean fails on a text message without a text. */
    @Test
    void aDeleteOfARetryingMessageIsUndone() throws Exception {
        queues.createProducer().send(queues.createQueue("QUOTES"), queues.createTextMessage());
        browser.visit(console + "port?name=LP.QUOTES");
        browser.awaitCount("#retrying " + DELETE, 1);
        stop(); // a message cannot be deleted during its delivery

        deleteAndUndo("#retrying", "QUOTES");
    }

    @Test
    void withAFullTrashQueueADeleteNeedsASecondAnswer() throws Exception {
        try (JMSContext filler = queues.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue trash = filler.createQueue("PARCELS.TRASH");
            IntStream.range(0, DEFAULT_MAXDEPTH).forEach(i -> filler.createProducer().send(trash, "filler"));
            filler.commit();
        }
        stopAndSend("PARCELS");
        browser.click("#list " + DELETE);
        browser.click("#confirm-yes");
        browser.awaitText("#confirm", "Delete permanently?", "PARCELS.TRASH", "MQRC_Q_FULL");
        assertThat(ids("PARCELS")).hasSize(1);

        browser.click("#confirm-yes");

        browser.awaitText("#toast", "was deleted permanently");
        assertThat(ids("PARCELS")).isEmpty();
    }

    @Test
    void theOriginalOfAnEditIsDownloaded() throws Exception {
        browser.visit(console + "messages?port=LP.BOOKINGS&text=ORD-1042");
        browser.click("main tbody a");
        browser.click(By.linkText("Edit and resend"));
        browser.run("document.querySelector('textarea').value = 'replaced'");
        browser.click("[data-action=edit-and-resend]");
        browser.awaitText("output.info", "keeps the original");
        Path downloads = browser.downloadBelow(Installation.TARGET);

        browser.visit(console + "jobs");
        browser.click(By.linkText("Edit 1 message"));
        browser.click(By.linkText("Download the original"));

        await().untilAsserted(() -> assertThat(downloads.toFile().listFiles()).singleElement()
                .satisfies(file -> assertThat(file).hasExtension("txt").content().contains("ORD-1042")));
        browser.awaitCount("[data-action=undo-job]", 0);
    }

    private static void stop() {
        browser.click("[data-action=stop]");
        browser.click("#confirm-yes");
        browser.awaitCount("[data-action=start]:enabled", 1);
    }

    private static void stopAndSend(String queue) {
        browser.visit(console + "port?name=LP." + queue);
        stop();
        queues.createProducer().send(queues.createQueue(queue), "waiting");
        browser.reload();
    }

    private static void deleteAndUndo(String section, String queue) throws JMSException {
        List<String> before = ids(queue);
        browser.click(section + " " + DELETE);
        browser.click("#confirm-yes");
        browser.click("#toast a");
        undo(queue, before);
    }

    /** Starts on the page of the delete's job. */
    private static void undo(String queue, List<String> before) throws JMSException {
        browser.awaitText("#live .badge", "Done");
        assertThat(ids(queue)).hasSizeLessThan(before.size());
        String delete = browser.url();

        browser.click("[data-action=undo-job]");

        browser.awaitText("#live", "Undo the delete of", "Done");
        assertThat(ids(queue)).containsExactlyInAnyOrderElementsOf(before);
        browser.visit(delete);
        browser.awaitCount("#undone-by", 1);
        browser.awaitCount("[data-action=undo-job]", 0);
    }

    private static List<String> ids(String queue) throws JMSException {
        List<String> ids = new ArrayList<>();
        try (QueueBrowser messages = queues.createBrowser(queues.createQueue(queue))) {
            for (Enumeration<?> all = messages.getEnumeration(); all.hasMoreElements();) {
                ids.add(((Message) all.nextElement()).getJMSMessageID());
            }
        }
        return ids;
    }
}
