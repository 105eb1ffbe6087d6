// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the profile, a fault of a queue or channel stops only that queue's ports, and only until it is fixed. */
@Tag("client")
@Tag("adapter")
class FullBackoutQueueTest {
    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ) MAXDEPTH(0)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)
            DEFINE QLOCAL(Q2) BOQNAME(BOQ)
            DEFINE CHANNEL(SMALL) CHLTYPE(SVRCONN) MAXMSGL(40000)
            ALTER QMGR DEADQ(' ')""");
    private final Service service = new Service();
    private final TestBean bean = service.bean("bean");

    FullBackoutQueueTest(@TempDir Path state) {
        site.adapter().setStateDirectory(state.toString());
        site.adapter().setProfile("production");
    }

    @AfterEach
    void close() {
        site.close();
    }

    private static void awaitStops(ListenerPortMXBean port, String cause, int stops) {
        await().until(() -> port.getStops().getOrDefault(cause, 0L) >= stops && port.getStoppedBy().equals(cause)
                && !port.getNextAttempt().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 3", "3, 3"})
    void theMoveIsRepeatedWithoutTheBeanAndWithoutTheMessagesDelay(int threshold, String sessions) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setMaximumSessions(sessions);
            spec.setRedeliveryDelay("600000");
        });
        site.send("bad");
        await().until(() -> port.getWaitingCount() == 1);
        port.moveWaiting(port.getLastFailedMessageId(), "test");
        awaitStops(port, "NO_PLACE_FOR_MESSAGE", 1);
        await().until(() -> {
            assertThat(port.getStoppedBy()).as("also in an attempt").isEqualTo("NO_PLACE_FOR_MESSAGE");
            return port.getStops().get("NO_PLACE_FOR_MESSAGE") >= 3;
        });

        site.send("good");
        site.queueManager().mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(10)");

        await().untilAsserted(() -> assertThat(site.bodies("BOQ")).containsExactly("bad"));
        await().until(() -> site.depth("Q1") == 0 && port.getCommitted() == 1);
        assertThat(bean.bodies()).containsExactly("bad", "good");
        Ports.awaitState("port", "STARTED");
    }

    @Test
    void theMessagesOfAPortThatWillRestartAreStillWanted() throws Exception {
        ListenerPortMXBean red = site.start("red", bean, spec -> {
            spec.setMessageSelector("color IS NULL OR color = 'red'");
            spec.setRetryFor("1");
            spec.setKeepOrder("false");
            spec.setRecoveryInterval("3600");
        });
        site.send("bad");
        awaitStops(red, "NO_PLACE_FOR_MESSAGE", 1);
        Ports.awaitState("red", "STOPPED");
        site.queueManager().mqsc("ALTER QMGR DEADQ(Q2)");
        site.sendColored("red", "green");

        site.start("blue", service.bean("blue"), spec -> {
            spec.setMessageSelector("color = 'blue'");
            spec.setMessageRetention("false");
        });

        await().untilAsserted(() -> assertThat(site.bodies("Q1")).containsExactly("bad", "red"));
    }

    @Test
    void aPortWhoseQueueIsInDoubtIsNotStoppedWithAnother() throws Exception {
        site.queueManager().mqsc("DEFINE QALIAS(A2) TARGET(Q2)");
        site.queueManager().faults().fail(Verb.MQINQ, "A2", 2035);
        ListenerPortMXBean other = site.start("other", service.bean("other"), spec -> {
            spec.setQueueName("A2");
            spec.setProfile("none");
            spec.setRedeliveryDelay("50");
        });
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setKeepOrder("false");
            spec.setRetryFor("1");
        });

        site.send("bad");
        awaitStops(port, "NO_PLACE_FOR_MESSAGE", 1);
        int calls = bean.bodies().size();
        awaitStops(port, "NO_PLACE_FOR_MESSAGE", 2);

        assertThat(other.getState()).isEqualTo("STARTED");
        assertThat(bean.bodies()).hasSize(calls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aMessageTooLongForTheChannelIsDeliveredOnceThatIsRaised(String sessions) throws Exception {
        site.send("x".repeat(100_000), "good");
        ListenerPortMXBean port = site.activate("port", bean, spec -> {
            spec.setChannel("SMALL");
            spec.setMaximumSessions(sessions);
        });
        awaitStops(port, "CONSUMER_FAILED", 2);

        site.queueManager().mqsc("ALTER CHANNEL(SMALL) CHLTYPE(SVRCONN) MAXMSGL(400000)");

        await().until(() -> port.getCommitted() == 2);
        assertThat(service.processed).extracting(String::length).containsExactlyInAnyOrder(100_000, 4);
    }
}
