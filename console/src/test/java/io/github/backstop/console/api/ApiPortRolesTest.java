// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.access.PortGuard;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every sample request and every fake message belongs to the port "orders". */
class ApiPortRolesTest {

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();
    private static final PortRoles OWNER = new PortRoles(List.of(), List.of("ord*"));
    private static final PortRoles OTHER_TEAM = new PortRoles(List.of(), List.of("order", "payments"));
    private static final PortRoles OTHER_TEAM_THAT_VIEWS_ALL = new PortRoles(List.of("*"), List.of("payments"));

    private FakePort orders;

    @BeforeEach
    void deploy() throws Exception {
        orders = FakePort.full("orders").in(API.server);
        FakePort.full("payments").in(API.server);
    }

    private static Http send(Http http, PortRoles roles) {
        Caller caller = new Caller("paula", roles);
        new PortGuard(index(), API.failures.as(BulkJobs.class), caller)
                .guards(http.as(caller).request());
        return API.send(http);
    }

    /** Has one message, and has read no queue's users. */
    private static FailedMessages index() {
        FailedMessage message = new FailedMessage("m1", "ID:4711", "", "QM1", "BOQ", false, "orders", "ORDERS",
                "ORDERS", FakeFailures.TIME, 2, "MQSTR", null, "", FakeFailures.TIME, Optional.empty());
        return (FailedMessages) Proxy.newProxyInstance(FailedMessages.class.getClassLoader(),
                new Class<?>[] {FailedMessages.class}, (self, method, arguments) -> method.getName().equals("find")
                        ? Stream.of(message) : new FailureOverview(Map.of(), List.of(), null));
    }

    static Stream<Route> routesOfAPort() {
        return Route.except("getSession", "getOpenApi", "getJournalStatus", "listPorts", "listJobs", "cancelSearch",
                "listServers", "listFleetPorts");
    }

    static Stream<Route> changes() {
        return routesOfAPort().filter(route -> route.method().equals("POST"));
    }

    @ParameterizedTest
    @MethodSource("routesOfAPort")
    void anotherTeamIsRefused(Route route) {
        assertThat(send(route.request(), OTHER_TEAM).status).isEqualTo(403);
        assertNothingWasDone();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anotherTeamThatViewsAllPortsChangesNothing(Route route) {
        assertThat(send(route.request(), OTHER_TEAM_THAT_VIEWS_ALL).status).isEqualTo(403);
        assertNothingWasDone();
    }

    private void assertNothingWasDone() {
        assertThat(orders.asked).isEmpty();
        assertThat(API.failures.asked).allMatch(call -> call.startsWith("status[") || call.startsWith("ownersOf"));
    }

    @ParameterizedTest
    @CsvSource({"POST /ports/orders/stop, 200", "POST /stop-ports?port=orders, 200",
        "POST /stop-ports?port=orders&port=payments, 403", "GET /ports/orders/history, 200",
        "GET /failure-groups?port=orders, 200", "GET /failure-groups, 403", "GET /failed-messages?port=orders, 200",
        "GET /failed-message/body?id=m1, 200", "GET /history?port=orders, 200", "GET /history, 403",
        "POST /jobs/resend?id=m1, 200", "POST /jobs/resend?port=orders, 200", "POST /jobs/resend?all=true, 403",
        "POST /jobs/resend?id=m1&target=PAYMENTS, 403", "POST /jobs/move?id=m1&target=PAYMENTS, 403",
        "POST /jobs/resend?id=m1&origin=payments, 403",
        "GET /jobs/j1/original, 200", "GET /deleted-message/body?id=m1, 200",
        "POST /deleted-message/restore?id=m1, 200",
        "GET /jobs/j1, 200", "POST /jobs/j1/cancel, 200", "GET /history?job=j1, 200",
        "GET /ports/orders/dead-letters, 403", "POST /ports/orders/queue-work?verb=browse&queue=PAYMENTS, 403",
        "GET /ports/orders/messages?place=INPUT, 200", "GET /ports/orders/messages?place=backout, 403"})
    void theOwnerReachesItsPortAndNothingThatIsShared(String request, int status) {
        Http answer = send(ApiRuntime.request(request), OWNER);
        assertThat(answer.status).as(answer.body.toString()).isEqualTo(status);
    }

    @Test
    void aPortInAFormCountsAsOneInTheQuery() {
        assertThat(send(ApiRuntime.request("POST /stop-ports?port=payments").content("port=orders")
                .header("Content-Type", "application/x-www-form-urlencoded"), OTHER_TEAM).status).isEqualTo(403);
    }

    @Test
    void listsHaveOnlyOwnPortsAndTheirJobs() {
        assertThat(send(ApiRuntime.request("GET /jobs"), OWNER).body.toString()).contains("j1");
        assertThat(send(ApiRuntime.request("GET /jobs"), OTHER_TEAM).body.toString())
                .isEqualTo("{\"jobs\":[],\"problem\":\"\"}");
        assertThat(send(ApiRuntime.request("GET /ports?fields=name"), OWNER).body.toString())
                .isEqualTo("{\"ports\":[{\"name\":\"orders\"}]}");
        assertThat(send(ApiRuntime.request("GET /fleet/ports"), OWNER).body.toString()).contains("orders")
                .doesNotContain("payments");
    }

    @Test
    void aViewerOfThePortGetsNoBodyThoughItOperatesAnother() {
        assertThat(send(ApiRuntime.request("GET /failed-message/body?id=m1"), OTHER_TEAM_THAT_VIEWS_ALL).status)
                .isEqualTo(403);
        assertThat(send(ApiRuntime.request("GET /failed-message?id=m1"), OTHER_TEAM_THAT_VIEWS_ALL).status)
                .isEqualTo(200);
        assertThat(API.failures.asked).last().asString().startsWith("read[m1, 0,");
    }
}
