// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.json.JSONObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pages, API, command and journal, on servers whose class loading and REST runtime differ from Payara's. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ConsoleContract extends DeadLettersContract {

    static final String VIEWER = "victor";
    private static final String FORM = "application/x-www-form-urlencoded";

    private ConsoleAccess operator;
    private ConsoleAccess viewer;
    private Path directory;

    /** Takes the viewer out of the running server's registry. */
    abstract void removeTheViewer() throws IOException;

    /** In one step, because the server watches the file. */
    static void replace(Path file, String text) throws IOException {
        Files.move(Files.writeString(file.resolveSibling("replacement"), text), file, StandardCopyOption.ATOMIC_MOVE);
    }

    @BeforeAll
    void awaitTheConsole(@TempDir Path temporary) throws IOException {
        directory = temporary;
        Path password = Files.writeString(directory.resolve("password"), PASSWORD);
        operator = new ConsoleAccess(httpPort(), USER, password);
        viewer = new ConsoleAccess(httpPort(), VIEWER, password);
        await().ignoreExceptions()
                .until(() -> operator.json("api/ports/LP.INVOICES").getString("state").equals("STARTED"));
    }

    @Test
    void oneCauseIsResentAndTheOtherDeleted() throws Exception {
        Path ledger = directory.resolve("ledger");
        queues.send("INVOICES", List.of("ORD-1 needs " + ledger, "ORD-2 needs " + ledger, "ORD-3 needs " + ledger,
                "throw 1", "throw 2"));
        String outage = awaitGroup("LP.INVOICES", 0, "IllegalStateException", 3);
        String poison = awaitGroup("LP.INVOICES", 1, "IllegalArgumentException", 2);
        await().untilAsserted(() -> assertThat(operator.get("api/ports").body())
                .contains("\"inputDepth\":0,\"backoutDepth\":5"));
        assertThat(operator.attempt("messages LP.INVOICES --place BACKOUT --most 2").err()).contains("2 of 5");
        assertThat(operator.get("failures").body()).contains("IllegalStateException", "InvoiceBean");
        onlyOperatorsFindAndRead("ORD-2", "ORD-2 needs " + ledger);

        Files.createFile(ledger);
        assertThat(operator.run("resend-failed --dry-run --group " + outage)).contains("done: 3");
        assertThat(queues.depth("INVOICES.BOQ")).isEqualTo(5);
        assertThat(operator.attempt("resend-failed --group 0123456789abcdef").exitCode()).isEqualTo(1);
        ConsoleAccess.Result resent = operator.attempt("resend-failed --group " + outage);
        assertThat(resent.exitCode()).as(resent.err()).isZero();
        assertThat(resent.out()).contains("state: DONE", "done: 3");
        assertThat(resent.err()).contains("No new failures are known yet", "run: backstop job ");
        await().until(() -> operator.json("api/ports/LP.INVOICES").getInt("committed") == 3
                && queues.depth("INVOICES") == 0);
        assertThat(queues.texts("INVOICES.BOQ")).containsExactlyInAnyOrder("throw 1", "throw 2");

        JSONObject left = operator.json("api/failed-messages?group=" + poison + "&port=LP.INVOICES");
        String selection = "--port LP.INVOICES --group " + poison;
        assertThat(operator.attempt("delete-failed " + selection).exitCode()).isEqualTo(1);
        assertThat(operator.attempt("delete-failed --confirm 2 " + selection).exitCode()).isEqualTo(1);
        String job = operator.deleteFailed(selection);
        assertThat(queues.depth("INVOICES.BOQ")).isZero();
        await().untilAsserted(() -> assertThat(operator.run("history --kind ACTION --job " + job))
                .contains(USER, (String) left.query("/messages/0/messageId"),
                        (String) left.query("/messages/1/messageId")));
    }

    private void onlyOperatorsFindAndRead(String order, String body) throws Exception {
        JSONObject found = new JSONObject(operator.run("failed-messages --json --body-text " + order));
        assertThat(found.getInt("total")).isEqualTo(1);
        String id = (String) found.query("/messages/0/id");
        assertThat(operator.run("download " + id)).isEqualTo(body);
        assertThat(operator.run("export-failed " + id)).contains("MQMESSAGE");
        assertThat(operator.run("message LP.INVOICES " + found.query("/messages/0/messageId"))).contains(body);
        assertThat(operator.get("message?id=" + id).body()).contains(order, "the ledger is closed");

        for (String shown : List.of(viewer.run("failed-message " + id), viewer.get("message?id=" + id).body())) {
            assertThat(shown).contains("IllegalStateException").doesNotContain(order, "the ledger is closed");
        }
        assertThat(viewer.run("failed-messages --text " + order)).doesNotContain(id);
        for (String path : List.of("failed-messages?body=" + order, "failed-message/body?id=" + id,
                "failed-messages/export?all=true")) {
            assertThat(viewer.get("api/" + path).statusCode()).as(path).isEqualTo(403);
        }
    }

    @Test
    void largeOrdersAreFoundSinglyExportedDeletedAndBroughtBack() throws Exception {
        new FourOrders(queues, operator).areFoundSinglyExportedDeletedAndBroughtBack();
    }

    @Test
    void aMessageIsEditedAndAnotherMoved() throws Exception {
        queues.send("REFUNDS", List.of("throw a", "throw a"));
        awaitGroup("LP.REFUNDS", 0, "IllegalArgumentException", 2);
        JSONObject page = operator.json("api/failed-messages?port=LP.REFUNDS");
        assertThat(operator.run("stop LP.REFUNDS LP.PAYMENTS")).contains("2 of 2");

        assertThat(operator.post("api/failed-message/edit-and-resend?id=" + page.query("/messages/0/id"), "text/plain",
                "注文").body()).contains("sent to REFUNDS");
        operator.run("move-failed --target SHIPPED " + page.query("/messages/1/id"));

        assertThat(queues.texts("REFUNDS")).containsExactly("注文");
        assertThat(queues.texts("SHIPPED")).containsExactly("throw a");
        assertThat(queues.depth("REFUNDS.BOQ")).isZero();
        operator.run("start LP.REFUNDS LP.PAYMENTS");
        await().until(() -> queues.depth("REFUNDS") == 0);
    }

    @Test
    void largeMessagesAreExportedInBothFormats() throws Exception {
        queues.send("LARGE", List.of("x".repeat(3_100_000), "y".repeat(3_100_000)));

        assertThat(operator.run("queue-work LP.ORDERS export LARGE").length()).isGreaterThan(8_200_000);
        assertThat(operator.run("queue-work LP.ORDERS export LARGE --format dmpmqmsg --most 1").lines().limit(50))
                .anyMatch(line -> line.startsWith("A MSI "));
        assertThat(new JSONObject(operator.run("queue-work LP.ORDERS browse LARGE --json --body 2"))
                .query("/messages/1/body")).isEqualTo("yy");
        ConsoleAccess.Result refused = operator.attempt("queue-work LP.ORDERS export NOWHERE");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("2085");
    }

    @ParameterizedTest
    @CsvSource({"'', 200, LP.INVOICES", "port?name=LP.ORDERS&tab=settings, 200, maximumRetries",
        "history, 200, LP.ORDERS", "messages, 200, </html>", "jobs, 200, </html>", "explain, 200, </html>",
        "check, 200, Not checked", "api/check, 200, '\"subject\":\"databases\"'",
        "api/journal, 200, '\"available\":true'", "api/openapi.json, 200, listFailureGroups",
        "api/nothing, 404, no such route", "api/start-ports, 404, no such route",
        "api/ports/lp/a%20b+c%3B%C3%A4/history, 404, no listener port lp/a b+c;ä",
        "messages?text=M%C3%BCller%E8%AE%A2, 200, 'value=\"Müller订\"'",
        "port?name=%C3%A4%E8%AE%A2, 404, ä订", "api/failed-messages?port=%C3%A4%E8%AE%A2, 404, ä订",
        "api/ports/lp/messages/history, 404, no listener port lp/messages",
        "api/ports/lp/stop?_=1, 404, 'no listener port lp/stop\"'",
        "api/ports?colour=red, 400, does not apply",
        "api/failed-messages?most=x, 400, for most: expected", "api/failed-messages?from=x, 400, for from: expected",
        "api/failed-messages?port, 400, for port: expected", "api/failed-messages/export?port=NONE, 404, NONE"})
    void answers(String path, int status, String text) throws Exception {
        HttpResponse<String> answer = operator.get(path);

        assertThat(answer.body()).contains(text);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"dryRun=true, filter=DESTQ(A) REASON(2053), 200", "dryRun=true, dryRun=false, 400", "'', dryRun=1, 400",
        "'', dryrun=true, 400", "'', dryRun=%x, 400", "most=many, '', 400", "'', most=many, 400"})
    void checksParametersInQueryAndForm(String query, String form, int status) throws Exception {
        HttpResponse<String> answer = operator.post("api/ports/LP.ORDERS/redrive?" + query, FORM, form);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    }

    @Test
    void theLoginFormTakesAPasswordWithAccents() throws Exception {
        assertThat(new ConsoleAccess(httpPort(), USER, directory.resolve("password")).logInByForm()).isEqualTo(302);
    }

    @Test
    void theSessionCookieIsSameSite() throws Exception {
        ConsoleAccess newcomer = new ConsoleAccess(httpPort(), USER, directory.resolve("password"));

        assertThat(newcomer.get("login").headers().allValues("Set-Cookie"))
                .anyMatch(cookie -> cookie.startsWith("BACKSTOP=") && cookie.contains("SameSite=Strict"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aRemovedUserLosesAccessAndAnotherKeepsIt() throws Exception {
        for (ConsoleAccess user : List.of(operator, viewer)) {
            user.json("api/session");
            assertThat(user.statusWithCookieAlone("api/ports")).isEqualTo(200);
        }

        removeTheViewer();

        await().until(() -> viewer.statusWithCookieAlone("api/ports") == 401);
        await().until(() -> operator.statusWithCookieAlone("api/ports") == 200);
    }

    private String awaitGroup(String port, int rank, String exception, int count) {
        return await().ignoreExceptions().until(
                () -> operator.json("api/failure-groups?port=" + port).getJSONArray("groups").getJSONObject(rank),
                group -> group.getInt("count") == count && group.toString().contains(exception)).getString("id");
    }
}
