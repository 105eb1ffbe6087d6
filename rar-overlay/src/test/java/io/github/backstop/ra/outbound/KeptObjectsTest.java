// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.github.backstop.ra.outbound.BeanLife.Kept;
import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryTopic;
import java.lang.management.ManagementFactory;
import java.util.EnumSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Beans that keep JMS objects in fields, while the pool evicts its connections. */
class KeptObjectsTest extends OutboundFixture {
    @Test
    @Tag("adapter")
    void aBeanSeesWhatItWouldOnIbmsFactory() {
        compare(0, 6);
    }

    @Tag("adapter")
    @Test
    void manyMoreBeansSeeWhatTheyWouldOnIbmsFactory() {
        compare(6, 200);
    }

    private void compare(int firstSeed, int endSeed) {
        for (int seed = firstSeed; seed < endSeed; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Set<Kept> kept = EnumSet.allOf(Kept.class);
            kept.removeIf(any -> random.nextInt(4) == 0);
            container.openHandle = TestContainer.OpenHandle.values()[seed % 3];
            assertDoesNotThrow(() -> live(kept, random), "seed " + seed + ", keeping " + kept);
            assertThat(container.openHandles()).isZero();
            queueManager.mqsc("CLEAR QLOCAL(OUT)\nCLEAR QLOCAL(TWIN)");
        }
    }

    private void live(Set<Kept> kept, Random random) throws Exception {
        try (BeanLife life = new BeanLife(this, random.nextInt(2) > 0, kept, random)) {
            if (random.nextInt(4) > 0) {
                life.postConstruct();
            }
            for (int round = 0; round < 8; round++) {
                life.onMessage();
                life.assertSameMessagesAreCommitted();
            }
        }
    }

    @Tag("adapter")
    @ParameterizedTest
    @CsvSource({"false, CONSUMER", "true, CONNECTION"})
    void aThousandRoundsLeaveNoSocketsOrObjects(boolean transacted, Kept last) throws Exception {
        queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)");
        container.openHandle = TestContainer.OpenHandle.CLEANED_UP;
        try (BeanLife life = new BeanLife(this, transacted, EnumSet.range(Kept.CONNECTION, last), new Random(1))) {
            life.postConstruct();
            runUntilThePoolIsEmpty(life, 100);
            int sockets = wire.connections();
            Map<String, Long> before = liveObjects();

            runUntilThePoolIsEmpty(life, 1000);

            life.assertSameMessagesAreCommitted();
            life.closeTwin();
            await().untilAsserted(() -> assertThat(wire.connections()).isLessThanOrEqualTo(sockets));
            Map<String, Long> growth = new TreeMap<>(liveObjects());
            before.forEach((type, count) -> growth.merge(type, -count, Long::sum));
            growth.values().removeIf(count -> count < 30); // the last connection may have had more sessions
            assertThat(growth).isEmpty();
        }
    }

    private void runUntilThePoolIsEmpty(BeanLife life, int leastRounds) throws Exception {
        for (int round = 0; round < leastRounds || container.size() > 0; round++) {
            life.onMessage();
        }
    }

    /** Counts the objects of the adapter and of IBM's client, by class. */
    private static Map<String, Long> liveObjects() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
                new Object[] {new String[0]}, new String[] {String[].class.getName()});
        return histogram.lines().filter(line -> line.contains(" com.ibm.") || line.contains(" io.github.backstop.ra."))
                .map(line -> line.strip().split("\\s+", -1))
                .collect(Collectors.toMap(row -> row[3], row -> Long.valueOf(row[1]), Long::sum));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "shop"})
    @Tag("adapter")
    void temporaryDestinationsDoNotFillTheChannelAndEndWithTheirConnection(String clientId) throws Exception {
        queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1) MAXINST(20)");
        managed.setClientId(clientId);
        try (Connection connection = factory.createConnection()) {
            connection.start();
            for (int round = 0; round < 22; round++) {
                useTemporaries(connection);
                container.evictIdle();
            }
            assertThat(temporaryQueues()).isEqualTo(22);

            wire.cut();
            await().ignoreExceptions().untilAsserted(() -> useTemporaries(connection));
        }
        await().until(() -> temporaryQueues() == 0);
        container.evictIdle();
        await().until(() -> wire.connections() == 0);
    }

    private static void useTemporaries(Connection connection) throws Exception {
        try (Session session = connection.createSession()) {
            session.createBrowser(session.createTemporaryQueue()).close();
            TemporaryTopic topic = session.createTemporaryTopic();
            try (MessageConsumer subscriber = session.createConsumer(topic)) {
                session.createProducer(topic).send(session.createTextMessage("news"));
                assertThat(subscriber.receive(60_000).getBody(String.class)).isEqualTo("news");
            }
            topic.delete();
        }
    }

    private long temporaryQueues() {
        return queueManager.queues().stream().filter(queue -> queue.name().startsWith("AMQ.")).count();
    }
}
