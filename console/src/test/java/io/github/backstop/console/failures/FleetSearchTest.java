// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

/** A search of all queues through servers that have no port. */
class FleetSearchTest extends FleetIncident {

    @Test
    void oneServerFindsAnOrderInEachPlaceAndAnotherCopiesItsResult() throws Exception {
        ScatteredOrder order = new ScatteredOrder(this);

        try (Fleet unused = join(); TestServer two = server("two", MBeanServerFactory.newMBeanServer());
                TestServer three = server("three", MBeanServerFactory.newMBeanServer())) {
            order.assertFoundBy(two);

            three.failures.messages().groupsOfFleet(false);
            three.failures.messages().refresh();
            SearchResult led = ScatteredOrder.search(two, "", "ord-47", OPERATOR);
            SearchResult copied = ScatteredOrder.search(three, "", "ord-47", OPERATOR);
            assertThat(copied.failed().search()).isEqualTo(led.failed().search());
            assertThat(ScatteredOrder.hits(copied)).hasSize(6).isEqualTo(ScatteredOrder.hits(led));
        }
    }

    @Test
    void anotherServersOwnSubscriptionIsNamedAsUnread() throws Exception {
        activate("NEWS", spec -> subscribe(spec, "NEWS", "news"));
        MBeanServer south = MBeanServerFactory.newMBeanServer();
        new FakePort("LP.NEWS", "STARTED").watching("INPUT", "SUB.SOUTH", 1, 5000, "").in(south);

        try (TestServer one = server("north", MBEANS); TestServer unused = server("south", south)) {
            await().untilAsserted(() -> assertThat(ScatteredOrder.search(one, "", "ORD-1", OPERATOR).unread())
                    .singleElement().asString().contains("another subscription on south", "SUB.SOUTH"));
        }
    }
}
