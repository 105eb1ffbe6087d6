// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.pages.PagePortFilters;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.Http;
import java.util.List;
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
        assertThat(messages.overview().only(PAULA::sees).total()).isEqualTo(2);
    }

    private String idOf(String port) {
        return eventually().until(() -> list(MessageQuery.ALL).stream().filter(message -> message.port().equals(port))
                .toList(), found -> !found.isEmpty()).get(0).id();
    }
}
