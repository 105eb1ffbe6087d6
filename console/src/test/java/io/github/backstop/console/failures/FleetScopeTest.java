// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.SessionGroup;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server "one" has the ports, and "two" has none of its own. */
class FleetScopeTest extends FleetIncident {
    private TestServer one;
    private TestServer two;

    @BeforeEach
    void startBoth() throws Exception {
        stoppedPort("ORDERS");
        stoppedPort("REFUNDS");
        one = new TestServer(MBEANS, journal, directory);
        two = TestServer.start("two", POSTGRES, directory);
        putFailed("ORDERS", "BOQ", 3, i -> "order " + i);
        putFailed("REFUNDS", "SHARED", 2, i -> "INV-7");
        await().until(() -> two.fleet.portsElsewhere().size() == 2);
    }

    @AfterEach
    void stopBoth() {
        POSTGRES.cut("one", false);
        two.close();
        one.failures.close();
        one.fleet.close();
    }

    /** On a busy machine, the queues may take longer than one request waits. {@link SlowQueuesTest} covers that. */
    private static String repeated(TestServer server, String request) {
        return await().until(() -> server.send(request), answer -> !answer.contains("still being read"));
    }

    @Test
    void bothServersListAndSearchTheSameAndTheReleasedScopeStays() {
        for (TestServer server : List.of(one, two)) {
            await().untilAsserted(() -> {
                assertThat(server.send("GET /failed-messages?scope=fleet")).contains("\"total\":5", "\"warnings\":[]");
                assertThat(server.send("GET /failure-groups?scope=fleet")).contains("\"count\":5");
                assertThat(server.send("GET /failed-messages?scope=fleet&text=INV-7"))
                        .contains("\"total\":2", "\"state\":\"DONE\"");
            });
        }
        assertThat(two.send("GET /failed-messages")).contains("\"total\":0");
        assertThat(two.send("GET /failed-messages?scope=all")).startsWith("400");
    }

    @Test
    void aGroupIsListedExportedAndResentThroughAServerThatLacksItsPort() {
        String group = "group=" + list(MessageQuery.of("LP.ORDERS", "")).get(0).cause().groupId();
        for (String scope : List.of("&scope=fleet", "&port=LP.ORDERS", "&scope=fleet&port=LP.ORDERS")) {
            await().untilAsserted(() -> assertThat(two.send("GET /failed-messages?" + group + scope))
                    .containsPattern("\"total\":[1-9]"));
            assertThat(repeated(two, "GET /failed-messages/export?" + group + scope)).startsWith("200");
            assertThat(repeated(two, "POST /jobs/resend?dryRun=true&" + group + scope))
                    .containsPattern("\"total\":[1-9]");
        }
    }

    @Test
    void allMeansAllButAScopeAloneSelectsNothing() {
        assertThat(two.send("POST /jobs/move?scope=fleet&target=OTHER")).startsWith("400");
        assertThat(repeated(two, "POST /jobs/move?all=true&scope=fleet&target=OTHER")).startsWith("200");

        assertThat(end(jobs.recent().jobs().get(0)).done()).isEqualTo(5);
        assertThat(depth("OTHER")).isEqualTo(5);
    }

    @Test
    void anyServerListsAndResendsTheMessagesOfAPortThatNobodyRuns() {
        await().until(() -> {
            one.overview(); // polls the queues
            one.fleet.known().refresh();
            return one.fleet.view().ports().stream().flatMap(port -> port.known().stream())
                    .filter(port -> !port.queues().backout().isEmpty()).count() == 2;
        });
        undeploy("REFUNDS");
        two.fleet.known().refresh();

        for (TestServer server : List.of(one, two)) {
            await().untilAsserted(() -> assertThat(server.send("GET /ports?scope=fleet&fields=name,state"))
                    .contains("[{\"name\":\"LP.REFUNDS\",\"state\":\"MISSING\"},{\"name\":\"LP.ORDERS\""));
            await().untilAsserted(() -> assertThat(server.send("GET /failed-messages?scope=fleet"))
                    .contains("\"total\":5", "\"warnings\":[]"));
            assertThat(server.send("GET /failed-messages?port=LP.REFUNDS")).contains("\"total\":2");
        }
        assertThat(one.send("GET /failed-messages")).contains("\"total\":3");
        assertThat(two.send("GET /ports")).contains("\"ports\":[]");

        assertThat(repeated(two, "POST /jobs/resend?port=LP.REFUNDS")).startsWith("200");
        assertThat(end(jobs.recent().jobs().get(0)).done()).isEqualTo(2);
        assertThat(List.of(depth("REFUNDS"), depth("SHARED"), depth("BOQ"))).containsExactly(2, 0, 3);
    }

    @Test
    void aListNamesAMissingPortWhoseQueuesNoOtherPortReaches() {
        one.fleet.known().refresh();
        undeploy("REFUNDS");
        undeploy("ORDERS");
        two.fleet.known().refresh();

        await().untilAsserted(() -> assertThat(two.send("GET /failed-messages?scope=fleet"))
                .contains("\"total\":0", "No server runs LP.ORDERS", "No server runs LP.REFUNDS"));
    }

    @Test
    void aServerReadsItsOwnQueuesThroughItsOwnPorts() throws Exception {
        List<String> openedThrough = new CopyOnWriteArrayList<>();
        MBeanServer hidesOrders = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    Object result = method.invoke(MBEANS, arguments);
                    if (method.getName().equals("invoke") && arguments[1].toString().startsWith("open")) {
                        openedThrough.add(((ObjectName) arguments[0]).getKeyProperty("name"));
                    }
                    return result instanceof Set<?> names ? names.stream()
                            .filter(name -> !name.toString().contains("ORDERS")).collect(Collectors.toSet()) : result;
                });
        PortDirectory ports = new PortDirectory(hidesOrders);

        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            Stream.of("LP.ORDERS", "LP.REFUNDS").map(ports::route).forEach(sessions::of);
        }
        assertThat(openedThrough).containsExactly("\"LP.ORDERS\"", "\"LP.REFUNDS\"");
    }

    @Test
    void theAuditIsFilteredByUserAndTime() {
        Stream.of("olga at 192.0.2.1", "olga", "olgas son").forEach(user ->
                journal.audit(new OperatorAction(user, "", "", "did it", List.of())));
        journal.flush();

        assertThat(one.send("GET /history?operator=olga")).contains("olga at 192", "\"olga\"").doesNotContain("son");
        assertThat(one.send("GET /history?operator=olga&from=2001-01-01T00:00:00Z")).contains("did it");
        assertThat(one.send("GET /history?to=2001-01-01T00:00:00Z")).contains("\"entries\":[]");
    }
}
