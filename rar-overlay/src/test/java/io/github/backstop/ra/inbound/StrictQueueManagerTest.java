// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.ra.server.PendingBranches;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ports on a queue manager that does what IBM's documents allow, however inconvenient. */
@Tag("client")
@Tag("adapter")
class StrictQueueManagerTest {
    private static final String QUEUES = "DEFINE QLOCAL(BOQ) DEFREADA(YES)\n"
            + "DEFINE QLOCAL(Q1) BOQNAME(BOQ) DEFREADA(YES)";

    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        String body = message.getBody(String.class);
        if (body.equals("bad") || (body.startsWith("once") && !message.getJMSRedelivered())) {
            transaction.setRollbackOnly();
        }
    });

    private static Site site(Variant... variants) {
        EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1").mqsc(QUEUES);
        List.of(variants).forEach(builder::variant);
        return new Site(QUEUES, builder.start());
    }

    @ParameterizedTest
    @CsvSource({"ASF,", "NON_ASF,", "MARKING,", "SELECTING,", "MARKING, 10"})
    void aQueueThatReadsAheadIsDeliveredListedAndMovedFrom(Consumers consumer, String delay) throws Exception {
        try (Site site = site()) {
            site.send("g1", "bad");
            site.sendNotPersistent("g2");
            ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
                spec.setMaximumRetries("-1");
                spec.setBackoutThreshold("2");
                spec.setRedeliveryDelay(delay);
            }));

            await().until(() -> site.depth("Q1") == 0 && site.queue("BOQ").isSettledAt(1));
            assertThat(bean.bodies()).containsExactlyInAnyOrder("g1", "bad", "bad", "g2");
            port.stop();
            Ports.awaitState("port", "STOPPED");
            site.sendNotPersistent("waiting");
            List<OpenMessage> waiting = port.browseMessages("INPUT", 10);
            assertThat(waiting).hasSize(1);
            port.handleMessage("move", "INPUT", waiting.get(0).getMessageId(), "operator");
            assertThat(site.bodies("BOQ")).containsExactly("bad", "waiting");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delayedMessagesWithOneIdComeAgainHoweverASelectorCountsDeliveries(boolean fromZero) throws Exception {
        try (Site site = fromZero ? site(Variant.DELIVERY_COUNT_FROM_ZERO) : site()) {
            Consumers.put(site, Original.text("once 1"), Original.text("once 2"), Original.text("once 3"));

            site.start("port", bean, spec -> {
                spec.setMaximumRetries("-1");
                spec.setRedeliveryDelay("300");
            });

            site.awaitEmpty("Q1");
            assertThat(bean.bodies()).hasSize(6);
            assertThat(site.depth("BOQ")).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "NON_ASF, true", "MARKING, true", "ASF, false"})
    void cutsOfABusyPortLeaveNoMessageLocked(Consumers consumer, boolean kept) throws Exception {
        try (Site site = kept ? site(Variant.KEEP_ENDED_BRANCHES) : site();
                Wire wire = new Wire(site.queueManager().port())) {
            site.adapter().setPort(String.valueOf(wire.port()));
            Set<String> cutAt = ConcurrentHashMap.newKeySet();
            TestBean cutting = TestBean.transacted("bean", (message, transaction) -> {
                String body = message.getBody(String.class);
                if (body.startsWith("cut") && cutAt.add(body)) {
                    transaction.afterEnd(wire::cut);
                    if (body.equals("cut before a rollback")) {
                        transaction.setRollbackOnly();
                    }
                }
            });
            site.send(IntStream.range(0, 100).mapToObj(number -> number == 30 ? "cut before a commit"
                    : number == 70 ? "cut before a rollback" : "order " + number).toArray(String[]::new));

            site.activate("port", cutting, consumer.with(spec -> {
                spec.setMaximumRetries("-1");
                spec.setMaximumSessions("5");
            }));

            await().until(() -> site.depth("Q1") == 0 && PendingBranches.at(wire.port()).isEmpty());
            assertThat(Set.copyOf(cutting.bodies())).hasSize(100);
        }
    }
}
