// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import jakarta.resource.ResourceException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("client")
class SharedQueueWatchTest {

    private static final long PATIENCE = 60_000;

    private final AdapterLog log = new AdapterLog();
    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ)
            DEFINE QALIAS(BOQ.ALIAS) TARGET(BOQ)
            DEFINE QREMOTE(ELSEWHERE) RNAME(BOQ) RQMNAME(QM2)
            DEFINE QLOCAL(QM2) USAGE(XMITQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)
            DEFINE QLOCAL(Q2) BOQNAME(BOQ.ALIAS)
            DEFINE QLOCAL(Q3) BOQNAME(ELSEWHERE)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            """);

    @AfterEach
    void close() {
        site.close();
        log.close();
    }

    private ListenerPortMXBean stoppedPort(String queue) throws ResourceException {
        site.adapter().setQueueWatchInterval("86400");
        ListenerPortMXBean port = site.activate("watch" + queue,
                TestBean.transacted(queue, (message, transaction) -> { }), spec -> {
                    spec.setQueueName(queue);
                    spec.setInitialState("STOPPED");
                });
        await().until(() -> port.getStoppedBy().equals("INITIAL_STATE"));
        return port;
    }

    private static List<String> depths(ListenerPortMXBean port) {
        return port.getWatchedQueues().stream().map(queue -> queue.getPlace() + " " + queue.getBaseQueue() + "@"
                + queue.getQueueManager() + " " + queue.getDepth()).toList();
    }

    @Test
    void oneConnectionCountsForAllPortsEvenIfTheyNeverStarted() throws Exception {
        List<ListenerPortMXBean> ports = List.of(stoppedPort("Q1"), stoppedPort("Q2"), stoppedPort("Q3"));
        site.send("first", "second");
        site.queueManager().recorder().start();

        ports.get(0).refreshWatchedQueues(0, PATIENCE);

        assertThat(depths(ports.get(0))).containsExactly("INPUT Q1@QM1 2", "BACKOUT BOQ@QM1 0",
                "DEAD_LETTER DLQ@QM1 0");
        assertThat(depths(ports.get(1))).contains("BACKOUT BOQ@QM1 0");
        assertThat(depths(ports.get(2))).containsExactly("INPUT Q3@QM1 0", "DEAD_LETTER DLQ@QM1 0");
        assertThat(ports.get(0).getWatchedQueues().get(0).getOldestPutTime()).isNotEmpty();
        assertThat(site.queueManager().recorder().calls(Verb.MQCONN)).hasSize(1);
        assertThat(site.queueManager().recorder().calls(Verb.MQDISC)).hasSize(1);
        assertThat(site.queueManager().recorder().calls(Verb.MQOPEN, "DLQ")).hasSize(1);
        assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP0159W"));
    }

    @Test
    void aSharedDeadLetterQueueIsLoggedOnceAndNotBrowsedAgainWhileUnchanged() throws Exception {
        site.queueManager().mqsc("ALTER QMGR DEADQ(Q1)");
        site.adapter().setQueueWatchDepth("3");
        ListenerPortMXBean port = stoppedPort("Q2");
        stoppedPort("Q3");
        site.send("a", "b", "c");

        port.refreshWatchedQueues(0, PATIENCE);
        port.refreshWatchedQueues(0, PATIENCE);

        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0158W")).hasSize(1);
        assertThat(site.queueManager().recorder().calls(Verb.MQGET, "Q1")).hasSize(3 + 1);
    }

    @Test
    void aForbiddenQueueHidesNoOtherAndIsNotRequestedAgainByEachPage() throws Exception {
        ListenerPortMXBean port = stoppedPort("Q1");
        stoppedPort("Q2");
        site.queueManager().faults().fail(Verb.MQOPEN, "DLQ", CMQC.MQRC_NOT_AUTHORIZED);

        port.refreshWatchedQueues(0, PATIENCE);
        port.refreshWatchedQueues(0, PATIENCE);

        assertThat(depths(port)).containsExactly("INPUT Q1@QM1 0", "BACKOUT BOQ@QM1 0");
        assertThat(site.queueManager().recorder().calls(Verb.MQOPEN, "DLQ")).hasSize(1);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0159W")).singleElement().asString()
                .contains("queue DLQ", "2035", "+inq");
    }

    @Test
    void depthsAreUnknownWhileTheQueueManagerIsDown() throws Exception {
        ListenerPortMXBean port = stoppedPort("Q1");
        port.refreshWatchedQueues(0, PATIENCE);
        int listener = site.queueManager().port();

        site.queueManager().close();
        port.refreshWatchedQueues(0, PATIENCE);
        assertThat(depths(port)).isEmpty();
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0159W port watchQ1")).singleElement().asString()
                .contains("Restore the connection").doesNotContain("+inq");

        site.startQueueManager(listener);
        port.refreshWatchedQueues(0, PATIENCE);
        assertThat(depths(port)).hasSize(3);
    }
}
