// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.Http;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

/** Dead letters in the console. */
class DeadLettersServletTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final DeadLettersServlet pages = new DeadLettersServlet();

    private String get(String path, Caller caller, String... parameters) throws Exception {
        Http http = new Http("GET", path, null).as(caller);
        for (int i = 0; i < parameters.length; i += 2) {
            http.parameter(parameters[i], parameters[i + 1]);
        }
        pages.letters = new DeadLetters(server);
        pages.doGet(http.request(), http.response());
        return http.body.toString();
    }

    @Test
    void eachHasItsReasonInWordsAndTheWayBackForOperators() throws Exception {
        FakeDeadLetters queue = new FakeDeadLetters().in(server, "LP");
        assertThat(get("/dead-letters/list", Http.OPERATOR, "name", "LP", "filter", "DESTQ(ORDERS)"))
                .contains("For <b><bdi>ORDERS</bdi></b> at <bdi>QM1</bdi>: the queue was full.", "MQRC_Q_FULL 2053",
                        "ID:4711", "data-action=\"redrive\" data-message=\"ID:4711\"");
        assertThat(queue.asked).containsExactly("browse DESTQ(ORDERS) 1000");
        assertThat(get("/dead-letters/list", Http.VIEWER, "name", "LP")).contains("ID:4711")
                .doesNotContain("data-action");
    }

    @Test
    void thePageShowsHowFarSendingBackIs() throws Exception {
        new FakeDeadLetters().in(server, "LP");
        assertThat(get("/dead-letters", Http.OPERATOR, "name", "LP")).contains("Redriving dead letters",
                "<b>2</b> of 4 matches redriven, 1 refused", "5 read so far", "queue ORDERS: MQRC_Q_FULL 2053",
                "cancel-redrive", "Redrive matches");
        assertThat(get("/dead-letters/state", Http.VIEWER, "name", "LP")).doesNotContain("cancel-redrive");
    }

    @Test
    void oneIsDecodedAndItsBodyIsForOperators() throws Exception {
        FakeDeadLetters queue = new FakeDeadLetters().in(server, "LP");
        assertThat(get("/dead-letters/message", Http.OPERATOR, "name", "LP", "id", "ID:4711"))
                .containsSubsequence("<h2>MQDLH</h2>", "Reason", "MQRC_Q_FULL 2053, the queue was full",
                        "<h2>MQRFH2</h2>", "usr.shop", "&lt;b&gt;: north",
                        "Body: 2 bytes, MQFMT_STRING, CCSID 1208", "00000000  3c 3e   &lt;&gt;",
                        "<h2>MQMD</h2>", "Format", "MQFMT_DEAD_LETTER_HEADER")
                .doesNotContain("ReplyToQ");
        assertThat(get("/dead-letters/message", Http.VIEWER, "name", "LP", "id", "ID:4711"))
                .contains("MQRC_Q_FULL 2053", "Only operators can see").doesNotContain("3c 3e");
        assertThat(queue.asked).containsExactly("show ID:4711 4000", "show ID:4711 0");
    }

    @Test
    void anOperatorCanResendOneFromItsOwnPage() throws Exception {
        new FakeDeadLetters().in(server, "LP");
        assertThat(get("/dead-letters/message", Http.OPERATOR, "name", "LP", "id", "ID:4711"))
                .contains("data-action=\"redrive\" data-message=\"ID:4711\"", "data-next=\"dead-letters?name=LP\"");
        assertThat(get("/dead-letters/message", Http.VIEWER, "name", "LP", "id", "ID:4711"))
                .contains("../history?messageId=ID%3A4711").doesNotContain("data-action");
    }

    @Test
    void manyAreTakenTogetherByQueueAndReasonAndTheFirstAreShown() throws Exception {
        new FakeDeadLetters().many(612).in(server, "LP");
        String first = get("/dead-letters/list", Http.OPERATOR, "name", "LP");
        assertThat(first).contains("612 dead letters", "50 shown", "<b>51</b> for <bdi>ORDERS.0</bdi>: MQRC_Q_FULL"
                + " 2053", "filter=DESTQ%28%27ORDERS.0%27%29+DESTQM%28%27QM1%27%29+REASON%282053%29",
                "and 2 other kinds", "Show all 612");
        assertThat(first.split("data-key=")).hasSize(51);
        String all = get("/dead-letters/list", Http.OPERATOR, "name", "LP", "all", "true");
        assertThat(all.split("data-key=")).hasSize(613);
        assertThat(all).doesNotContain("Show all");
    }

    @Test
    void whereThereIsNoneThePageSaysSo() throws Exception {
        new FakeDeadLetters().many(0).in(server, "LP");
        assertThat(get("/dead-letters/list", Http.VIEWER, "name", "LP")).contains("No dead letters match");
    }

    @Test
    void whatComesFromAMessageIsEscaped() throws Exception {
        new FakeDeadLetters().with("Destination", "<script>").with("PutBy", "\"'").with("MessageId", "<i>\"'")
                .in(server, "LP");
        assertThat(get("/dead-letters/list", Http.OPERATOR, "name", "LP")).doesNotContain("<script>", "<i>")
                .contains("&lt;script&gt;", "&#34;&#39;");
    }

    @Test
    void aRefusalAndAnUnknownPortAreSaid() throws Exception {
        new FakeDeadLetters().in(server, "LP").refusal = new IllegalArgumentException("filter: line 1, X: no keyword");
        assertThat(get("/dead-letters/list", Http.OPERATOR, "name", "LP")).contains("filter: line 1, X: no keyword");
        assertThat(get("/dead-letters/list", Http.OPERATOR, "name", "none")).contains("no listener port none");
    }
}
