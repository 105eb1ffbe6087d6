// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.qmgr.EndMode;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a port shows when its bean, its transactions or the network keep it from delivering. */
@Tag("client")
class PortProblemsTest {

    private final Site site = new Site("DEFINE QLOCAL(Q1)\nALTER QMGR MARKINT(NOLIMIT)");
    private final CompletableFuture<Void> unblock = new CompletableFuture<>();

    @AfterEach
    void close() {
        unblock.complete(null);
        site.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aBeanThatCannotBeCreatedStallsThePortUntilItCan(Consumers consumer) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
        bean.beforeBegin(() -> {
            throw new IllegalStateException("jms/missing is not bound");
        });
        site.send("one", "two");
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> { }));

        await().until(port::isStalled);
        assertThat(port.getStalledBy()).isEqualTo("BEAN");
        assertThat(port.getProblem()).contains("jms/missing is not bound");

        bean.beforeBegin(() -> { });
        await().until(() -> port.getCommitted() == 2);
        assertThat(port.isStalled()).isFalse();
        assertThat(bean.seen()).containsExactly(new TestBean.Seen("one", 1, false), new TestBean.Seen("two", 1, false));
        assertThat(port.getHistory()).extracting(OpenHistoryEntry::getId)
                .containsExactlyInAnyOrder("BSTP0001I", "BSTP0360W", "BSTP0361I");
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void transactionTimeoutsStopThePortAlthoughTheBeanNeverReturns(Consumers consumer) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            transaction.timeOut();
            Waits.join(unblock);
        });
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumRetries("2");
            spec.setMaximumSessions(consumer == Consumers.NON_ASF ? "2" : "5"); // a waiting receive is in flight
            spec.setDrainTimeout("0");
        }));

        site.send("blocks");

        Ports.awaitState("port", "STOPPED");
        assertThat(port.getReason()).startsWith("2 failed deliveries").contains("transaction timeout");
        assertThat(port.getProblem()).contains(port.getLastFailedMessageId());
        unblock.complete(null);
        await().until(() -> port.getActiveSessions() == 0);
        assertThat(port.getRolledBack()).isEqualTo(2);
        assertThat(site.backoutCounts("Q1")).containsExactly(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aMessageOverItsLimitStopsANewPortBeforeTheBean(Consumers consumer) throws Exception {
        site.send("crashes");
        ListenerPortMXBean first = site.activate("first", TestBean.transacted("first",
                (message, transaction) -> transaction.setRollbackOnly()), spec -> { });
        await().until(() -> first.getRolledBack() == 1);
        site.deactivateAll();
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

        ListenerPortMXBean port = site.activate("port", bean,
                consumer.with(spec -> spec.setStopBeforeDelivery("true")));

        await().until(() -> port.getStoppedBy().equals("POISON") && port.getState().equals("STOPPED"));
        assertThat(bean.seen()).isEmpty();
        assertThat(port.getLastFailedMessageId()).startsWith("ID:");
        port.start();
        await().until(() -> port.getCommitted() == 1);
    }

    @Test
    @Tag("slow")
    void stopAndStartEndOnASilentNetwork() throws Exception {
        try (Wire wire = new Wire(site.queueManager().port())) {
            site.time().holdLimits(true); // they pass only where the test waits for that
            List<ListenerPortMXBean> ports = new ArrayList<>();
            for (Consumers consumer : Consumers.values()) {
                ports.add(site.start(consumer.name(), TestBean.transacted(consumer.name(), (message, tx) -> { }),
                        consumer.with(spec -> {
                            spec.setPort(String.valueOf(wire.port()));
                            spec.setDrainTimeout("0");
                            spec.setConnectTimeout("3");
                            spec.setRecoveryRetries("100");
                        })));
            }
            wire.silent(true);
            site.time().holdLimits(false);

            ports.forEach(ListenerPortMXBean::stop);
            await().until(() -> ports.stream().allMatch(port -> port.getState().equals("STOPPED")));
            site.time().holdLimits(true);
            for (ListenerPortMXBean port : ports) {
                port.start();
                assertThat(port.getReason()).startsWith("it is being started");
            }
            site.time().holdLimits(false);
            await().until(() -> ports.stream().allMatch(port -> port.getReason().contains("3 s (connectTimeout)")));

            site.time().holdLimits(true);
            wire.silent(false);
            wire.cut();
            await().until(() -> ports.stream().allMatch(port -> port.getState().equals("STARTED")));
            site.deactivateAll();
            await().until(() -> site.queueManager().queue("Q1").openInputCount() == 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aQuiescingQueueManagerLetsAPreparedDeliveryCommit(Consumers consumer) throws Exception {
        CompletableFuture<Void> prepared = new CompletableFuture<>();
        XAResource slow = (XAResource) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {XAResource.class}, (self, method, arguments) -> {
                    if (method.getName().equals("prepare")) {
                        prepared.complete(null);
                        Waits.join(unblock);
                    }
                    return XAResource.XA_OK;
                });
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> transaction.enlist(slow));
        ListenerPortMXBean port = site.startForQuiesce("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions("2");
            spec.setDrainTimeout("0");
            spec.setRecoveryInterval("600");
        }));
        site.send("one");
        await().until(prepared::isDone);
        FutureTask<Void> ending = new FutureTask<>(() -> {
            site.queueManager().end(EndMode.QUIESCE, Duration.ofSeconds(60));
            return null;
        });
        new Thread(ending).start();
        Ports.awaitState("port", "RECOVERING");
        port.stop();
        Ports.awaitState("port", "STOPPED");

        unblock.complete(null);

        await().until(() -> port.getCommitted() == 1);
        ending.get(60, TimeUnit.SECONDS);
        assertThat(site.depth("Q1")).isZero();
    }
}
