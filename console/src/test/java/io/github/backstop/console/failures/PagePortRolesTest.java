// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.PagePortFilters;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.qmgr.record.Verb;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user who operates LP.ORDERS and LP.REFUNDS, views LP.STOCK, and has no role on LP.RETURNS. */
class PagePortRolesTest extends Incident {

    private static final Caller PAULA = new Caller("paula",
            new PortRoles(List.of("LP.STOCK"), List.of("LP.ORDERS", "LP.REFUNDS")));

    private Http open(String page) throws Exception {
        String[] parts = page.split("[?&]", -1);
        Http http = Http.get(parts[0], null).as(PAULA);
        for (String parameter : List.of(parts).subList(1, parts.length)) {
            http.parameter(parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
        }
        PagePortFilters.of(messages, jobs, new Ports(MBEANS)).doFilter(http.request(), http.response(),
                (request, response) -> http.body.write(Caller.of(http.request()).role()));
        return http;
    }

    private void assertRole(String role, String... pages) throws Exception {
        for (String page : pages) {
            assertThat(open(page).body.toString()).as(page).isEqualTo(role);
        }
    }

    @Test
    void eachPageGetsTheRoleOnThePortsThatItShows() throws Exception {
        for (String queue : List.of("ORDERS", "REFUNDS", "RETURNS")) {
            startedPort(queue, 5);
            sender.put(queue, Sender.text("sold out"));
        }
        awaitDepth("BOQ", 1);
        awaitDepth("SHARED", 2);
        String own = idOf("LP.REFUNDS");
        String foreign = idOf("LP.RETURNS");

        assertRole(Caller.OPERATOR_ROLE, "/port?name=LP.ORDERS", "/port/messages?name=LP.ORDERS&place=BACKOUT",
                "/port/messages?name=LP.ORDERS&place=DEAD_LETTER",
                "/failures?port=LP.REFUNDS", "/message?id=" + own, "/confirm?verb=delete&id=" + own,
                "/confirm?port=LP.ORDERS");
        assertRole(Caller.VIEWER_ROLE, "", "/explain", "/port?name=LP.STOCK", "/history?port=LP.STOCK");
        for (String page : List.of("/port?name=LP.RETURNS", "/port/state?name=LP.RETURNS&port=LP.ORDERS",
                "/port/messages?name=LP.REFUNDS&place=BACKOUT", "/messages?port=LP.RETURNS", "/explain?port=LP.RETURNS",
                "/message?port=LP.ORDERS&id=" + foreign, "/edit?id=" + foreign, "/confirm?port=LP.ORDERS&id=" + foreign,
                "/confirm?all=true", "/confirm?verb=move&id=" + own, "/dead-letters?name=LP.ORDERS", "/metrics",
                "/a-page-of-tomorrow")) {
            assertThat(open(page).status).as(page).isEqualTo(403);
        }
        assertThat(open("/message?id=ID:00").status).isEqualTo(404);
        assertThat(open("/failures").body.toString()).contains("failures?port=LP.ORDERS").doesNotContain("LP.RETURNS");
        assertThat(messages.overview().only(PAULA::sees, List.of()).total()).isEqualTo(2);
    }

    @Test
    void aRefusalNamesNoPortOrQueueThatTheUserHasNotNamed() throws Exception {
        for (String queue : List.of("REFUNDS", "RETURNS")) {
            stoppedPort(queue);
            sender.put("SHARED", Sender.withSharedId(Sender.jms(queue, "", "sold out")));
        }
        FailedMessage foreign = list(MessageQuery.of("LP.RETURNS", "")).get(0);

        for (String page : List.of("/port/messages?name=LP.REFUNDS&place=BACKOUT", "/message?id=" + foreign.id(),
                "/port/message?name=LP.REFUNDS&place=dead_letter", "/message?id=" + foreign.messageId())) {
            assertThat(open(page).body.toString()).as(page).contains("needs a role on another port")
                    .doesNotContain("RETURNS", "SHARED");
        }
    }

    @Test
    void warningsNameOnlyTheQueuesOfThePortsAskedFor() throws Exception {
        stoppedPort("ORDERS");
        stoppedPort("RETURNS");
        messages.refresh();
        stoppedPort("UNDEFINED");
        queueManager.faults().fail(Verb.MQOPEN, "SHARED.ALIAS", 2035);
        messages.refresh();
        assertThat(messages.overview().freshness().warnings().toString()).contains("SHARED", "LP.UNDEFINED");
        assertThat(messages.groups("LP.RETURNS").freshness().warnings()).singleElement().asString().contains("SHARED");

        MessageQuery own = MessageQuery.of("LP.ORDERS", "");
        assertThat(messages.warnings(PAULA::sees, any -> false)).isEmpty();
        assertThat(messages.groups("LP.ORDERS").freshness().warnings()).isEmpty();
        assertThat(messages.page(own, "", 1, VIEWER).freshness().warnings()).isEmpty();
        assertThat(jobs.plan(request(Action.RESEND, new Selection.Matching(own, Optional.empty()), ""),
                OPERATOR).count()).isZero();
    }

    @Test
    void onlyAnOperatorOfAllPortsIsToldWhichQueuesShareABackoutQueue() throws Exception {
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");
        sender.put("SHARED", Sender.text("of unknown origin"));
        JobRequest resend = request(Action.RESEND, ids(list(MessageQuery.ALL)), "");
        Requester paula = new Requester("paula", true, false);

        assertThat(jobs.plan(resend, OPERATOR).candidates()).contains("RETURNS");
        assertThat(jobs.plan(resend, paula).candidates()).isEmpty();
        assertThatThrownBy(() -> jobs.start(resend, paula)).hasMessageContaining("not known")
                .hasMessageNotContaining("RETURNS");
    }

    @Test
    @Tag("console")
    void aMessagesPageLeavesOutItsAttemptsOnOtherPorts() throws Exception {
        startedPort("RETURNS", 5);
        startedPort("ORDERS", 5);
        failure = body -> new ArithmeticException("first on the other port");
        sender.put("RETURNS", Sender.text("wanders"));
        awaitDepth("SHARED", 1);
        failure = body -> new IllegalStateException("then on her own");
        run(request(Action.MOVE, ids(list(MessageQuery.ALL)), "ORDERS"));
        awaitDepth("BOQ", 1);
        MessagePages pages = new MessagePages(contents, jobs, journal);

        await().ignoreExceptions().untilAsserted(() -> {
            String id = list(MessageQuery.ALL).get(0).id();
            assertThat(pages.html(id, Http.OPERATOR)).contains("ArithmeticException", "then on her own");
            assertThat(pages.html(id, PAULA)).contains("IllegalStateException").doesNotContain("ArithmeticException");
        });
    }

    private String idOf(String port) {
        return await().until(() -> list(MessageQuery.ALL).stream().filter(message -> message.port().equals(port))
                .toList(), found -> !found.isEmpty()).get(0).id();
    }
}
