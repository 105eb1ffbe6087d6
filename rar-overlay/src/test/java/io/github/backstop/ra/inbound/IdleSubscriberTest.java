// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts at the queue manager what a port costs while no message comes. */
@Tag("client")
@Tag("adapter")
class IdleSubscriberTest {

    private static final String MQSC = """
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)
            """;
    private static final int POLLS = 5;

    private record Cost(int connections, int calls) { }

    @ParameterizedTest
    @CsvSource({"true, 0, 0", "true, 0, 900", "true, 3600000, 0", "false, 0, 0"})
    void aTopicCostsNoMoreThanAQueue(boolean durable, String timeout, String retryFor) throws Exception {
        Consumer<BackstopActivationSpec> values = spec -> {
            spec.setNonASFTimeout(timeout);
            spec.setRetryFor(retryFor);
        };
        Cost queue = cost(values);
        Cost topic = cost(Site.subscription("news", durable ? Site.durable("shop", "all", values) : values));

        assertThat(topic.connections()).isBetween(1, queue.connections());
        assertThat(topic.calls()).isBetween(POLLS, queue.calls());
    }

    private static Cost cost(Consumer<BackstopActivationSpec> values) throws Exception {
        try (Site site = new Site(MQSC); AdapterLog log = new AdapterLog("io.github.backstop.port")) {
            site.time().stop();
            ListenerPortMXBean port = site.start("idle", TestBean.transacted("bean", (message, work) -> { }), values);
            await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0019I")));
            assertThat(JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                    new ObjectName("io.github.backstop:type=QueueAccess,name=\"idle\""), QueueAccessMXBean.class)
                    .getConnection()).as("ports share connections by QMID").contains("QMID 'QM1");
            port.refreshWatchedQueues(0, 60_000);
            int before = calls(site);
            for (int poll = 0; poll < POLLS; poll++) {
                port.refreshWatchedQueues(0, 60_000);
            }
            assertThat(port.getQueueDepths()).isNotEmpty();
            return new Cost(site.calls(Verb.MQCONN).size() - site.calls(Verb.MQDISC).size(), calls(site) - before);
        }
    }

    /** Leaves out the consumer's waits for a message, which end by the real clock. */
    private static int calls(Site site) {
        return site.queueManager().recorder().calls(call -> call.verb() != Verb.MQGET && call.xid() == null).size();
    }
}
