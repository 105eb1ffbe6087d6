// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What one message of a run of poison costs with BOTHRESH(3), in calls that wait for the queue manager. */
@Tag("client")
@Tag("adapter")
class MoveCostTest {
    private static final int MESSAGES = 4;

    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(OTHER.BOQ)
            DEFINE QALIAS(TO.BOQ) TARGET(BOQ)
            DEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(TO.BOQ)""");

    @AfterEach
    void close() {
        site.close();
    }

    private void moveRun(Consumers consumer, String engine) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port",
                TestBean.transacted("bean", (message, transaction) -> transaction.setRollbackOnly()),
                consumer.with(spec -> spec.setMaximumRetries("-1")).andThen(spec -> {
                    spec.setNonASFTimeout(consumer == Consumers.NON_ASF ? "600000" : null);
                    spec.setEngine(engine);
                }));
        await().until(() -> !port.isStarting());
        anotherRun();
    }

    /** Returns the calls from each move of the run to the next. */
    private List<List<Verb>> anotherRun() throws JMSException {
        int before = site.queueManager().recorder().calls().size();
        site.send(Collections.nCopies(MESSAGES, "bad").toArray(String[]::new));
        site.awaitEmpty("Q1");
        List<List<Verb>> messages = new ArrayList<>();
        List<Verb> calls = new ArrayList<>();
        for (RecordedCall call : site.queueManager().recorder().calls().stream().skip(before).toList()) {
            if (call.verb() != Verb.DELIVER) { // the answer to a request
                calls.add(call.verb());
            }
            if (call.verb() == Verb.MQPUT && call.object().endsWith("BOQ")) {
                messages.add(calls);
                calls = new ArrayList<>();
            }
        }
        assertThat(messages).hasSize(MESSAGES);
        return messages.subList(1, MESSAGES);
    }

    @ParameterizedTest
    @CsvSource({"ASF, , 19", "NON_ASF, , 16", "MARKING, BACKSTOP, 19", "NON_ASF, BACKSTOP, 16"})
    void aMoveNeitherConnectsNorOpensNorInquires(Consumers consumer, String engine, int roundTrips) throws Exception {
        moveRun(consumer, engine);

        // a machine that stalls for a second lets the mover close its handles, so one such message is enough
        await().untilAsserted(() -> assertThat(anotherRun()).anySatisfy(calls -> assertThat(calls)
                .hasSizeLessThanOrEqualTo(roundTrips)
                .doesNotContain(Verb.MQCONN, Verb.MQOPEN, Verb.MQINQ, Verb.MQCLOSE)));
    }

    @Test
    void ibmsConsumerOnAnExclusiveQueueCostsMore() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) DEFSOPT(EXCL)");
        moveRun(Consumers.ASF, null);

        await().untilAsserted(() -> assertThat(anotherRun()).anyMatch(calls -> calls.size() <= 25));
    }

    @Test
    void aLoneMessageWithDefaultSettingsCostsItsHandlesAndOneInquiry() throws Exception {
        moveRun(Consumers.ASF, null);
        awaitClosedHandles();
        Recorder recorder = site.queueManager().recorder();
        int before = recorder.calls().size();

        site.send("bad");
        site.awaitEmpty("Q1");
        awaitClosedHandles();

        List<RecordedCall> calls = recorder.calls().stream().skip(before).toList();
        Set<Integer> sender = calls.stream().filter(call -> call.verb() == Verb.MQCONN).map(RecordedCall::connection)
                .collect(Collectors.toSet());
        assertThat(sender).as("a connection and its session").hasSize(2);
        assertThat(calls).filteredOn(call -> !sender.contains(call.connection()) && call.verb() != Verb.DELIVER)
                .filteredOn(call -> call.reason() != CMQC.MQRC_NO_MSG_AVAILABLE).hasSizeLessThanOrEqualTo(28)
                .filteredOn(call -> call.verb() == Verb.MQINQ).hasSizeLessThanOrEqualTo(1);
    }

    private void awaitClosedHandles() {
        Recorder recorder = site.queueManager().recorder();
        int mover = recorder.calls(Verb.MQPUT, "TO.BOQ").get(0).connection();
        await().until(() -> Stream.of("Q1", "TO.BOQ").allMatch(queue ->
                recorder.calls(Verb.MQCLOSE, queue).stream().filter(call -> call.connection() == mover).count()
                == recorder.calls(Verb.MQOPEN, queue).stream().filter(call -> call.connection() == mover).count()));
    }

    @Test
    void theHandlesAreClosedAfterTheRun() throws Exception {
        moveRun(Consumers.MARKING, "BACKSTOP");

        awaitClosedHandles();
    }

    @Test
    void aBackoutAliasThatIsRepointedDuringARunIsFollowed() throws Exception {
        moveRun(Consumers.MARKING, "BACKSTOP");

        site.queueManager().mqsc("ALTER QALIAS(TO.BOQ) TARGET(OTHER.BOQ) FORCE");
        site.send("bad too");

        await().until(() -> site.queue("OTHER.BOQ").isSettledAt(1) && site.depth("Q1") == 0);
    }
}
