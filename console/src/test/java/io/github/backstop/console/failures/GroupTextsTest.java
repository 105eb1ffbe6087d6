// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group never passes one text off as the text of all its messages. */
@Tag("slow")
class GroupTextsTest extends Incident {
    private static final String PATTERN = "Server returned HTTP response code: *";
    private static final List<String> TEXTS = List.of("Server returned HTTP response code: 400",
            "Server returned HTTP response code: 503", "sold out", "sold out");

    private TestServer console;

    @BeforeEach
    void openConsole() {
        console = new TestServer(MBEANS, journal, directory);
        failure = IllegalStateException::new;
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
    }

    @Test
    void backedOutMessages() throws Exception {
        startedPort("ORDERS", -1);
        sender.put("ORDERS", TEXTS.size(), i -> Sender.text(TEXTS.get(i)));
        awaitDepth("BOQ", TEXTS.size());
        console.failures.messages().refresh();

        assertThat(MessagePages.of(console, Http.get("/failures", null).as(Http.OPERATOR)))
                .containsSubsequence(PATTERN, "For example:", "code: 503").containsOnlyOnce("For example:")
                .contains("sold out");
        assertThat(console.text("/failure-groups?split=true")).containsSubsequence("example", PATTERN, "code: 503");
    }

    @Test
    void oneBugIsOneRowWithItsPatternsBelowIt() throws Exception {
        List<String> customers = List.of("Acme", "Acme", "Birch", "Cedar", "Delta", "Elm", "Fir", "Gorse", "Holly",
                "Ivy", "Juniper");
        failure = body -> body.equals("price") ? new ArithmeticException("no price")
                : new IllegalStateException("no tariff for " + body);
        startedPort("ORDERS", -1);
        sender.put("ORDERS", customers.size(), i -> Sender.text(customers.get(i)));
        sender.put("ORDERS", Sender.text("price"));
        awaitDepth("BOQ", customers.size() + 1);
        console.failures.messages().refresh();

        String page = MessagePages.of(console, Http.get("/failures", null).as(Http.OPERATOR));

        assertThat(page).containsOnlyOnce(">java.lang.IllegalStateException<").contains("Various texts")
                .containsSubsequence("IllegalStateException", "9 patterns", "no tariff for Acme", "no price",
                        "12 failed messages in 2 groups");
        List<String> resends = Pattern.compile("group=(\\w+)&amp;verb=resend").matcher(page).results()
                .map(link -> link.group(1)).toList();
        assertThat(resends).as("the bug, its patterns and the other cause").hasSize(1 + 9 + 1).doesNotHaveDuplicates();
        assertThat(resends.get(0)).isEqualTo(messages.groups("").groups().get(0).id());

        fixed = true;
        resend(resends.stream().filter(id -> list(MessageQuery.of("", id)).stream()
                .allMatch(message -> message.detail().endsWith("Acme"))).findFirst().orElseThrow());
        await().untilAsserted(() -> assertThat(processed).containsExactly("Acme", "Acme"));
        resend(resends.get(0));
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrderElementsOf(customers));
        assertThat(bodies("BOQ")).containsExactly("price");
    }

    private void resend(String group) {
        run(request(Action.RESEND, new Selection.Matching(MessageQuery.of("", group), Optional.empty()), ""));
    }

    @Test
    void retryingMessages() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        fixed = true;
        failure = body -> new IllegalStateException(body.substring("hopeless ".length()));
        activate("ORDERS", spec -> {
            spec.setRetryFor("86400");
            spec.setRedeliveryDelay("3600000");
            spec.setKeepOrder("false");
        });
        ListenerPortMXBean port = Ports.awaitState("LP.ORDERS", "STARTED");
        for (String text : TEXTS) {
            sender.put("ORDERS", Sender.text("hopeless " + text), Sender.text("good"));
        }
        await().until(() -> port.getWaitingCount() == TEXTS.size() && port.getCommitted() == TEXTS.size());

        assertThat(console.page("LP.ORDERS")).containsSubsequence(PATTERN, "For example:", "code: 400")
                .containsOnlyOnce("For example:");
        assertThat(console.text("/waiting-messages?port=LP.ORDERS"))
                .containsSubsequence("pattern", "code: 400", PATTERN);
    }
}
