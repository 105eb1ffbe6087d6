// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQQueueManager;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Apply beside slow deliveries, a backlog, or another consumer that has the queue. */
@Tag("client")
class ApplyInFlightTest extends AdministeredPort {

    private static final String THREE_SESSIONS = "drainTimeout=1 recoveryRetries=0 maximumSessions=3 maximumRetries=";

    private final Semaphore mayEnd = new Semaphore(0);
    private final AtomicInteger mostAtOnce = new AtomicInteger();

    @AfterEach
    void endDeliveries() {
        mayEnd.release(100);
    }

    private void hold(String... bodies) throws Exception {
        service.call = () -> Waits.holdUninterruptibly(mayEnd::tryAcquire);
        send(bodies);
        await().until(() -> mayEnd.getQueueLength() == bodies.length);
        service.call = () -> mostAtOnce.accumulateAndGet(port.getActiveSessions(), Math::max);
    }

    @Tag("slow")
    @Test
    void aSubscriberWithAClientIdGoesOnBesideSlowDeliveries() throws Exception {
        afterGivingUpOnlyTheFreeSessionDelivers(Source.TOPIC, Consumers.ASF);
    }

    @Tag("adapter")
    @ParameterizedTest
    @CsvSource({"QUEUE, ASF", "QUEUE, NON_ASF", "QUEUE, MARKING"})
    void afterGivingUpOnlyTheFreeSessionDelivers(Source source, Consumers consumer) throws Exception {
        start(source, 0, THREE_SESSIONS + 5, consumer.with(spec -> { }));
        hold("slow0", "slow1");
        save(THREE_SESSIONS + 6);

        assertThatThrownBy(this::apply).hasMessageStartingWith("Nothing was changed");
        send(Service.numbered("good", 50));

        await().until(() -> port.getCommitted() == 50);
        assertThat(mostAtOnce).hasValue(3);
        assertThat(port.getMaximumRetries()).isEqualTo(5);
        endDeliveries();
        await().until(() -> port.getCommitted() == 52);
        assertThat(apply()).startsWith("Applied maximumRetries=6");
        assertThat(bean.bodies()).hasSize(52).doesNotHaveDuplicates();
    }

    @Tag("adapter")
    @Test
    void afterGivingUpAStopAndAStartWaitForTheSlowDelivery() throws Exception {
        start(Source.QUEUE, 0, "drainTimeout=1");
        hold("hung");
        save("drainTimeout=1 maximumRetries=6");
        assertThatThrownBy(this::apply).hasMessageStartingWith("Nothing was changed");

        stopAndStart();
        send("good");

        await().until(() -> port.getReason().contains("waits for its end"));
        endDeliveries();
        await().untilAsserted(() -> assertThat(service.processed).containsExactly("hung", "good"));
        assertThat(port.getMaximumRetries()).isEqualTo(6);
    }

    @Tag("adapter")
    @Test
    void aRestartedSubscriberWaitsForTheDeliveryThatHasItsClientId() throws Exception {
        start(Source.TOPIC, 0, THREE_SESSIONS + 5);
        hold("hung");

        stopAndStart();
        send("good");

        await().untilAsserted(() -> assertThat(port.getReason()).contains("still holds the clientId"));
        assertThat(port.getState()).isEqualTo("RECOVERING");
        endDeliveries();
        await().until(() -> port.getCommitted() == 2);
        assertThat(bean.bodies()).containsExactly("hung", "good");
    }

    @Test
    void aLocalBatchEndsAtItsNextMessage() throws Exception {
        String batches = "maximumMessages=40 maximumRetries=";
        List<Integer> limitsSeen = new CopyOnWriteArrayList<>();
        save(batches + 5);
        port = site.start("port", TestBean.withoutTransaction("local", (message, transaction) -> {
            limitsSeen.add(port.getMaximumRetries());
            Waits.holdUninterruptibly(mayEnd::tryAcquire);
        }), Consumers.NON_ASF.with(spec -> spec.setListenerPortJndi("lp/port")));
        awaitStarted();
        send("1", "2", "3");
        await().until(mayEnd::hasQueuedThreads);
        save(batches + 6);

        CompletableFuture<String> answer = CompletableFuture.supplyAsync(this::apply);
        await().until(port::isStarting);
        endDeliveries();

        assertThat(answer.get()).startsWith("Applied");
        await().until(() -> site.queue("Q1").isSettledAt(0));
        assertThat(limitsSeen).containsExactly(5, 6, 6);
    }

    @Test
    void aPortThatHasNeverOpenedDoesNotPromiseToGoBack() throws Exception {
        mqsc("DELETE QLOCAL(Q1)");
        save("recoveryInterval=600");
        port = site.activate("port", bean, spec -> spec.setListenerPortJndi("lp/port"));
        await().until(() -> port.getState().equals("RECOVERING"));
        save("recoveryInterval=600 maximumSessions=2");

        assertThat(apply()).contains("Its next attempt applies maximumSessions=2").doesNotContain("goes back");
    }

    private void stopAndStart() {
        port.stop();
        await().until(() -> port.getState().equals("STOPPED"));
        port.start();
    }

    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"AUTO", "BACKSTOP"})
    void anOrderedPortKeepsItsOrderWhereMarksOutliveTheirHandle(String engine) throws Exception {
        site.replaceQueueManager(EmbeddedQueueManager.named("QM1").variant(Variant.KEEP_COOPERATIVE_MARKS)
                .mqsc("DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)\nDEFINE QLOCAL(Q1)"));
        site.adapter().setPort(String.valueOf(site.queueManager().port()));
        String ordered = "drainTimeout=2 keepOrder=true engine=" + engine + " retryFor=";
        start(Source.QUEUE, 0, ordered + 900, spec -> spec.setDirectReceive("false"));
        String[] bodies = Service.numbered("good", 600);
        service.call = () -> Waits.holdUninterruptibly(mayEnd::tryAcquire);
        send(bodies);
        await().until(mayEnd::hasQueuedThreads);
        save(ordered + 901);
        assertThatThrownBy(this::apply).hasMessageStartingWith("Nothing was changed");
        mayEnd.release(bodies.length);
        await().until(() -> port.getCommitted() > 0);

        int retryFor = 901;
        do {
            save(ordered + retryFor++);
            assertThat(apply()).startsWith("Applied");
            long before = port.getCommitted();
            await().until(() -> port.getCommitted() >= Math.min(before + 10, bodies.length));
        } while (port.getCommitted() < bodies.length);

        assertThat(bean.bodies()).containsExactly(bodies);
    }

    /** The numbers of sessions follow each other, and the queue admits only one. */
    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"1 4 5", "4 1 5"})
    void aStandbyGoesBackToTheLatestValuesThatItsQueueAllows(String sessions) throws Exception {
        String[] numbers = sessions.split(" ", -1);
        mqsc("ALTER QLOCAL(Q1) DEFSOPT(EXCL)");
        MQQueueManager active = takeTheQueue();
        start(Source.QUEUE, 0, "profile=production maximumSessions=" + numbers[0]);
        for (int i = 1; i < numbers.length; i++) {
            save("profile=production maximumSessions=" + numbers[i]);
            assertThat(apply()).contains("only at its takeover", "goes back to the former values");
        }

        active.disconnect();
        send("good");

        await().until(() -> port.getCommitted() == 1 && isStarted());
        assertThat(port.getMaximumSessions()).isOne();
        assertThat(port.getStops().values()).containsOnly(0L);
        assertThat(port.savedSettings().problem()).contains("admits one consumer");
    }

    @Tag("adapter")
    @Test
    void valuesThatATakeoverHasProvenAreNotGivenUpForOlderOnes() throws Exception {
        MQQueueManager active = takeTheQueue();
        start(Source.QUEUE, 0, "profile=production maximumSessions=1");
        save("profile=production maximumSessions=4");
        apply();
        try (AdapterLog log = new AdapterLog()) {
            active.disconnect();
            await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0376I")));
        }

        mqsc("ALTER QLOCAL(Q1) DEFSOPT(EXCL)");
        cutConnections();

        await().until(() -> port.getState().equals("STOPPED") || port.getMaximumSessions() == 1);
        assertThat(port.getMaximumSessions()).isEqualTo(4);
        assertThat(port.getReason()).contains("admits one consumer");
    }

    @Tag("slow")
    @Test
    void aStandbyWhoseNewValuesFailAtItsTakeoverGoesBack() throws Exception {
        aStandbyGoesBackToTheLatestValuesThatItsQueueAllows("1 4");
    }
}
