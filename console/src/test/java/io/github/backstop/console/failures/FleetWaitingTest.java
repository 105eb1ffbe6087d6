// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.Ports;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console of the server "two", while messages wait on "one". */
class FleetWaitingTest extends FleetIncident {

    @ParameterizedTest(name = "two has the port as well: {0}")
    @ValueSource(booleans = {false, true})
    void anotherServersWaitingMessageIsShownAndMoved(boolean onBoth) throws Exception {
        String id = retrying();
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        if (onBoth) {
            new FakePort("LP.ORDERS", "STARTED").in(own);
        }
        try (Fleet one = join(); TestServer two = server("two", own)) {
            String server = one.view().servers().stream().filter(any -> any.name().equals("one")).findFirst()
                    .orElseThrow().id();
            await().untilAsserted(() -> assertThat(two.overview()).contains("1 waiting for a retry"));
            String page = await().until(() -> two.page("LP.ORDERS"), html -> html.contains("1 message waits"));

            assertThat(page).containsPattern("\"move\" data-message=\"" + id + "\" data-server=\"" + server);
            assertThat(two.send("GET /waiting-messages?port=LP.ORDERS&server=one")).contains(id, "sold out");
            assertThat(two.send("GET /waiting-messages?port=LP.ORDERS").contains(id)).isEqualTo(!onBoth);
            assertThat(two.send("GET /waiting-messages?port=LP.ORDERS&server=three")).startsWith("404");
            assertThat(two.send("POST /move-waiting?port=LP.ORDERS&id=" + id + "&server=" + server)).startsWith("200");
            awaitDepth("BOQ", 1);
        }
    }

    @Test
    void aConsoleWithoutAnAdapterFindsAndMovesAGroup() throws Exception {
        String id = retrying();
        try (Fleet one = join(); TestServer two = server("two", MBeanServerFactory.newMBeanServer())) {
            await().untilAsserted(() -> assertThat(MessagePages.search(two, "sold", Http.OPERATOR)).contains(id));
            await().untilAsserted(() -> assertThat(MessagePages.search(two, "order 1", Http.OPERATOR)).contains(id));

            assertThat(two.send("POST /move-waiting?port=LP.ORDERS&cause=java.lang.IllegalStateException"))
                    .startsWith("200").contains("1 message on " + one.view().self());
            awaitDepth("BOQ", 1);
        }
    }

    @Test
    void aMoveThroughOneServerEndsTheWaitOnAnotherAndOneThatCannotSearchIsNamed() throws Exception {
        String id = retrying();
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        FakePort unable = new FakePort("LP.ORDERS", "STARTED");
        unable.in(own);
        unable.refusal = new IllegalStateException("it cannot search");
        try (Fleet one = join(); TestServer two = server("two", own)) {
            await().untilAsserted(() -> assertThat(MessagePages.search(two, "sold", Http.OPERATOR))
                    .contains(id, "LP.ORDERS on two was left out"));
            unable.refusal = null;

            assertThat(two.send("POST /ports/LP.ORDERS/messages/" + id + "/move")).startsWith("200");

            assertThat(new Ports(one.mbeans()).waiting("LP.ORDERS").first()).isEmpty();
        }
    }

    @Test
    void anErasureReachesThePortOfAnotherServer() throws Exception {
        String id = retrying();
        try (Fleet one = join(); TestServer two = server("two", MBeanServerFactory.newMBeanServer())) {
            await().untilAsserted(() -> assertThat(two.send("GET /waiting-messages?port=LP.ORDERS"))
                    .contains("sold out"));

            assertThat(two.send("POST /erase-history?id=" + id)).startsWith("200");

            assertThat(new Ports(one.mbeans()).waiting("LP.ORDERS").first()).singleElement().asString().contains(id)
                    .doesNotContain("sold out");
        }
    }

    @Test
    void anErasureNamesAServerThatHasFallenSilentUntilItIsBack() throws Exception {
        String id = retrying();
        try (Fleet one = join(); TestServer two = server("two", MBeanServerFactory.newMBeanServer())) {
            await().untilAsserted(() -> assertThat(two.send("GET /waiting-messages?port=LP.ORDERS"))
                    .contains("sold out"));
            POSTGRES.cut("one", true);
            try {
                await().until(() -> !one.view().problem().isEmpty());
                POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 minute' where name = 'one'");

                assertThat(two.send("POST /erase-history?id=" + id)).startsWith("409").contains("the ports on one");
            } finally {
                POSTGRES.cut("one", false);
            }

            // The view cannot tell when it is back, because it may date from before the silence.
            await().untilAsserted(() -> assertThat(two.send("POST /erase-history?id=" + id)).startsWith("200"));
            assertThat(new Ports(one.mbeans()).waiting("LP.ORDERS").first()).asString().doesNotContain("sold out");
        }
    }

    @Test
    void theOverviewNamesTheCauseOfTheServerWithTheMostFailingMessages() throws Exception {
        try (TestServer few = failing("few", 2, "shop.Rare"); TestServer many = failing("many", 17, "shop.Frequent");
                TestServer asked = failing("asked", 1, "shop.Single")) {
            await().untilAsserted(() -> assertThat(List.of(few.overview(), many.overview(), asked.overview()))
                    .allSatisfy(page -> assertThat(page).contains("3 of 3", "17 messages keep", ">Frequent<")));
        }
    }

    private TestServer failing(String server, int count, String cause) throws Exception {
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        new FakePort("LP.ORDERS", "STARTED").with("Condition", "FAILING").with("FailingCount", count)
                .with("FailingCause", cause).in(own);
        return server(server, own);
    }

    private String retrying() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        activate("ORDERS", spec -> {
            spec.setRetryFor("86400");
            spec.setRedeliveryDelay("3600000");
            spec.setKeepOrder("false");
        });
        sender.put("ORDERS", Sender.text("order 1"));
        return await().until(() -> new Ports(MBEANS).waiting("LP.ORDERS").first(), list -> !list.isEmpty()).get(0)
                .messageId();
    }
}
