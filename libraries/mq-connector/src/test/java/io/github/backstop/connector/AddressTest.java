// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.KeptDir;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each address has its own time limit and its own place in the order. */
@Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class AddressTest {
    private final EmbeddedQueueManager first = EmbeddedQueueManager.named("QM1").start();
    private final EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").start();
    @KeptDir
    private Path directory;

    @BeforeEach
    void loadTheClientSoThatShortLimitsSuffice() throws Exception {
        for (ClientApi api : ClientApi.values()) {
            api.connect(Map.of("hostName", "127.0.0.1", "port", String.valueOf(first.port())));
        }
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private static String address(EmbeddedQueueManager queueManager) {
        return "127.0.0.1(" + queueManager.port() + ")";
    }

    private static Map<String, String> list(String... addresses) {
        return new HashMap<>(Map.of("connectionNameList", String.join(",", addresses)));
    }

    private Map<String, String> group(ClientChannel... entries) throws IOException {
        return Map.of("queueManager", "*SHOP",
                "ccdtURL", ClientChannelTable.of(entries).write(directory.resolve("ccdt.json")).toString());
    }

    private static ClientChannel member(EmbeddedQueueManager queueManager) {
        return ClientChannel.to(queueManager).as("SHOP");
    }

    private static ClientChannel weighted(EmbeddedQueueManager queueManager, ClientChannel.Affinity affinity) {
        return new ClientChannel("SYSTEM.DEF.SVRCONN", "SHOP", List.of(address(queueManager)), 1, affinity,
                ClientChannel.Reconnect.NO, "", "");
    }

    private static String reached(Map<String, String> properties) throws JMSException {
        try (Connection connection = new MqConnector(properties).connection()) {
            connection.createSession().close(); // reads the table again
            return MqConnector.queueManagerId(connection);
        }
    }

    @ParameterizedTest
    @CsvSource({"JMS, OFF, false", "BASE, FROZEN, false", "JMS, FROZEN, true", "BASE, OFF, true"})
    void aDeadHostCostsOneLimitOnce(ClientApi api, DeadHost.Kind kind, boolean table) throws Exception {
        try (DeadHost dead = new DeadHost(kind)) {
            Map<String, String> properties = new HashMap<>(!table ? list(dead.address(), address(first))
                    : group(member(first).at(dead.address(), address(first))));
            properties.put("addressTimeout", "2");
            Throwable late = catchThrowable(() -> api.connect(properties));
            if (late != null) { // on a busy machine the live host can exceed the limit too
                assertThat(late).hasMessageContaining(address(first) + " gave no answer within 2 s");
                Route live = new Route.Tcp(new ConnectionName("127.0.0.1", first.port()));
                await().until(() -> !AddressBook.SHARED.isSilent(live));
            }

            properties.put("addressTimeout", "3600"); // another wait would outlast the test
            for (ClientApi next : ClientApi.values()) {
                next.connect(properties);
                next.connect(Map.of("connectionNameList", dead.address() + "," + address(second),
                        "addressTimeout", "3600"));
            }
            assertThat(new MqConnector(properties).alternativeQueueManagerIds()).containsExactly(reached(properties));
        }
    }

    @Test
    void namesTheSilentAddressAndKeepsTheClientIdFree() throws Exception {
        try (DeadHost dead = new DeadHost(DeadHost.Kind.FROZEN)) {
            Map<String, String> alone = Map.of("connectionNameList", dead.address(), "addressTimeout", "1",
                    "clientId", "shop");
            assertThat(ClientApi.JMS.failure(alone)).contains(dead.address() + " gave no answer within 1 s");

            MqConnector connector = new MqConnector(Map.of("connectionNameList", address(first), "clientId", "shop"));
            try (Connection connection = connector.connection()) {
                assertThat(connection.getClientID()).isEqualTo("shop");
                assertThatThrownBy(connector::connection).hasMessageContaining("JMSCC0111");
            }
        }
    }

    @Test
    void theAddressThatWorkedLastComesFirst() throws Exception {
        Map<String, String> properties = list(address(first), address(second));
        String firstId = reached(properties);
        first.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
        assertThat(reached(properties)).startsWith("QM2");
        first.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");

        ClientApi.BASE.connect(properties, firstId);
        assertThat(reached(properties)).startsWith("QM2");
    }

    @ParameterizedTest
    @EnumSource
    void reachesEachMemberOfAGroupWithDefaultWeights(ClientApi api) throws Exception {
        Map<String, String> properties = group(member(first), member(second));
        List<AddressStatus> members = new MqConnector(properties).survey();

        assertThat(members).extracting(AddressStatus::address, AddressStatus::queueManager)
                .containsExactly(tuple(address(first), "QM1"), tuple(address(second), "QM2"));
        for (AddressStatus member : members) {
            api.connect(properties, member.queueManagerId());
        }
        second.close();
        assertThatThrownBy(() -> api.connect(properties, members.get(1).queueManagerId()))
                .hasStackTraceContaining("2538");
    }

    @ParameterizedTest
    @CsvSource({"NONE, 2", "PREFERRED, 1"})
    void weightsAndAffinityStillApply(ClientChannel.Affinity affinity, int members) throws Exception {
        Map<String, String> properties = group(weighted(first, affinity), weighted(second, affinity));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 30 && seen.size() < 2; i++) {
            seen.add(reached(properties));
        }
        assertThat(seen).hasSize(members);
    }

    @Test
    void aFaultInAnyEntryStillRefusesTheTable() throws Exception {
        Map<String, String> properties = group(member(first), member(second).by("FAULTY"));
        Path file = directory.resolve("ccdt.json");
        Files.writeString(file, Files.readString(file).replace("\"FAULTY\",", "\"FAULTY\", \"colour\": 1,"));

        assertThat(ClientApi.JMS.failure(properties)).contains("2278");
    }

    @Test
    void attemptsOnAFrozenHostBecomeRarer() {
        AtomicLong now = new AtomicLong();
        AddressBook book = new AddressBook(now::get);
        Route route = new Route.Tcp(new ConnectionName("frozen", 1414));
        Runnable oldestReturns = book.gaveUp(route);
        int attempts = 0;
        for (int second = 0; second < 3600; second++) {
            now.addAndGet(Duration.ofSeconds(1).toNanos());
            if (book.mayTry(route)) {
                book.gaveUp(route);
                attempts++;
            }
        }
        assertThat(attempts).isBetween(20, 80);

        oldestReturns.run();
        book.answered(route, "QM1");
        assertThat(book.mayTry(route)).isTrue();
    }
}
