// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.TestBean;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What one message of a run of poison costs with BOTHRESH(3), in calls that wait for the queue manager. */
@Tag("client")
class PoisonCostTest {
    private static final int MESSAGES = 12;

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
        site.send(Collections.nCopies(MESSAGES, "bad").toArray(String[]::new));
        site.start("port", TestBean.transacted("bean", (message, transaction) -> transaction.setRollbackOnly()),
                consumer.with(spec -> {
                    spec.setNonASFTimeout(consumer == Consumers.NON_ASF ? "600000" : null);
                    spec.setEngine(engine);
                    spec.setMaximumRetries("-1");
                }));
        soon().until(() -> site.depth("Q1") == 0);
    }

    /** The cheapest counts, because a machine that stalls for a second lets the mover close its handles. */
    private List<Verb> cheapestMessage() {
        List<List<Verb>> messages = new ArrayList<>();
        List<Verb> calls = new ArrayList<>();
        for (RecordedCall call : site.queueManager().recorder().calls()) {
            if (call.verb() != Verb.DELIVER) { // the answer to a request
                calls.add(call.verb());
            }
            if (call.verb() == Verb.MQPUT && call.object().endsWith("BOQ")) {
                messages.add(calls);
                calls = new ArrayList<>();
            }
        }
        assertThat(messages).hasSize(MESSAGES);
        return Collections.min(messages, Comparator.comparingInt(List::size));
    }

    @ParameterizedTest
    @CsvSource({"MARKING, 19", "NON_ASF, 16"})
    void backstopsMoverNeitherConnectsNorOpensNorInquires(Consumers consumer, int roundTrips) throws Exception {
        moveRun(consumer, "BACKSTOP");

        assertThat(cheapestMessage()).hasSizeLessThanOrEqualTo(roundTrips)
                .doesNotContain(Verb.MQCONN, Verb.MQOPEN, Verb.MQINQ, Verb.MQCLOSE);
    }

    @Test
    void theHandlesAreClosedAfterTheRun() throws Exception {
        moveRun(Consumers.MARKING, "BACKSTOP");

        Recorder recorder = site.queueManager().recorder();
        soon().until(() -> recorder.calls(Verb.MQCLOSE, "TO.BOQ").size()
                == recorder.calls(Verb.MQOPEN, "TO.BOQ").stream().filter(call -> !call.failed()).count());
    }

    @Test
    void aBackoutAliasThatIsRepointedDuringARunIsFollowed() throws Exception {
        moveRun(Consumers.MARKING, "BACKSTOP");

        site.queueManager().mqsc("ALTER QALIAS(TO.BOQ) TARGET(OTHER.BOQ) FORCE");
        site.send("bad too");

        soon().until(() -> site.depth("OTHER.BOQ") == 1 && site.depth("Q1") == 0);
    }
}
