// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetMXBean;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.fleet.ports.Ports;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real adapter in a fleet. A port that waited for anything would wait longer than these tests. */
class FleetDeliveriesTest extends FleetIncident {
    private static final Map<String, String> PROPERTIES = Map.of("backstop.journal.dataSource", "jdbc/journal",
            "backstop.fleet.waitSeconds", "600", Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());

    private final Ports ports = new Ports(MBEANS);

    /** Has the data source under every name. */
    public static final class Naming implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Context.class},
                    (self, method, arguments) -> method.getName().equals("lookup") ? POSTGRES.dataSource() : null);
        }
    }

    @BeforeEach
    void shareTheJournal() {
        fixed = true;
        PROPERTIES.forEach(System::setProperty);
        System.setProperty("backstop.journal.directory", directory.resolve("one").toString());
    }

    @AfterEach
    void forgetProperties() {
        PROPERTIES.keySet().forEach(System::clearProperty);
        System.clearProperty("backstop.journal.directory");
    }

    @Test
    void withoutAConsoleAPortStartsAtOnceAlsoOnAJournalOfTheFirstRelease() throws Exception {
        startedPort("ORDERS", 5);
        POSTGRES.sql("drop table backstop_fleet_stop");
        startedPort("REFUNDS", 5);

        sender.put("ORDERS", Sender.text("order"));
        sender.put("REFUNDS", Sender.text("refund"));

        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrder("order", "refund"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatStartsAfterAFleetWideStopTakesNoMessageUntilItIsLifted(boolean beforeItsConsole) throws Exception {
        MBeanServer elsewhere = MBeanServerFactory.newMBeanServer();
        new FakePort("LP.ORDERS", "STARTED").obeying().in(elsewhere);
        try (TestServer earlier = server("two", elsewhere)) {
            earlier.fleet.everywhere(PortCommand.STOP, List.of("LP.ORDERS"), "olga");
            sender.put("ORDERS", Sender.text("order"));

            activate("ORDERS", spec -> { });

            await().until(() -> ports.view("LP.ORDERS").stoppedBy().equals("OPERATOR"));
            assertThat(ports.view("LP.ORDERS").delivered()).isZero();
            if (beforeItsConsole) {
                earlier.fleet.everywhere(PortCommand.START, List.of("LP.ORDERS"), "olga");
            }
            try (Fleet fleet = join()) {
                if (!beforeItsConsole) {
                    assertThat(fleet.view().ports().get(0).started()).isZero();
                    earlier.fleet.everywhere(PortCommand.START, List.of("LP.ORDERS"), "olga");
                }
                await().until(() -> processed.contains("order"));
            }
        }
    }

    @Test
    void aStopUnderTheNameOfAClassHoldsEachOfItsBeansUntilThatOneIsStarted() throws Exception {
        String former = "shop/Reader";
        activate(former, "ORDERS", spec -> spec.setListenerPort(null));
        try (Fleet fleet = join()) {
            fleet.known().refresh();
            fleet.everywhere(PortCommand.STOP, List.of(former), "olga");
        }
        undeploy("ORDERS");
        sender.put("ORDERS", Sender.text("order"));
        sender.put("REFUNDS", Sender.text("refund"));

        activate(former + "::Orders", "ORDERS", spec -> spec.setListenerPort(null));
        await().until(() -> ports.view(former + "::Orders").reason().equals("olga stopped it on all servers"));
        try (Fleet fleet = join()) {
            fleet.known().refresh();
            assertThat(fleet.view().missing()).isEmpty();
            assertThat(processed).isEmpty();
            fleet.everywhere(PortCommand.START, List.of(former + "::Orders"), "olga");
            await().until(() -> processed.contains("order"));

            undeploy("ORDERS");
            activate(former + "::Refunds", "REFUNDS", spec -> spec.setListenerPort(null));
            activate(former + "::Orders", "ORDERS", spec -> spec.setListenerPort(null));
            sender.put("ORDERS", Sender.text("next order"));

            await().untilAsserted(() -> assertThat(fleet.view().ports())
                    .filteredOn(port -> port.stoppedEverywhere().isPresent())
                    .singleElement().matches(port -> port.name().endsWith("::Refunds")));
            await().untilAsserted(() -> assertThat(processed).containsExactly("order", "next order"));
        }
    }

    @Test
    void withTheDatabaseDownAPortStartsDeliversAndStops() throws Exception {
        POSTGRES.stop();
        try (Fleet fleet = new Fleet(MBEANS, journal.database())) {
            startedPort("ORDERS", 5);
            sender.put("ORDERS", Sender.text("order"));

            await().until(() -> fleet.view().ports().get(0).figures().committed() == 1);
            assertThat(fleet.on("one", PortCommand.STOP, "LP.ORDERS", "olga").require()).contains("now stopped");
        } finally {
            POSTGRES.start();
            await().until(journal::flush);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFleetWideStopHoldsAcrossARestartWithoutTheDatabase(boolean consoleFirst) throws Exception {
        startedPort("ORDERS", 5);
        try (Fleet before = join()) {
            before.everywhere(PortCommand.STOP, List.of("LP.ORDERS"), "olga");
        }
        undeploy("ORDERS");
        sender.put("ORDERS", Sender.text("order"));
        POSTGRES.stop();
        List<Fleet> restarted = new ArrayList<>();
        try {
            if (consoleFirst) {
                restarted.add(new Fleet(MBEANS, journal.database()));
                await().until(() -> MBEANS.isRegistered(new ObjectName(FleetMXBean.NAME)));
            }
            activate("ORDERS", spec -> { });
            await().until(() -> ports.view("LP.ORDERS").reason().equals("olga stopped it on all servers"));
            assertThat(processed).isEmpty();
        } finally {
            POSTGRES.start();
            await().until(journal::flush);
            restarted.forEach(Fleet::close);
        }
        try (Fleet fleet = join()) {
            fleet.everywhere(PortCommand.START, List.of("LP.ORDERS"), "olga");
            await().until(() -> processed.contains("order"));
        }
        assertThat(directory.resolve("one/fleet-stops.properties")).doesNotExist();
    }
}
