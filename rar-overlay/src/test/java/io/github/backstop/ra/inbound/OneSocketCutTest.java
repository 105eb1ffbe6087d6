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
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One socket breaks after a commit, so that no delivery fails, while IBM's consumer waits for the session. */
@Tag("client")
@Tag("adapter")
class OneSocketCutTest {
    @ParameterizedTest(name = "the socket of the {0}")
    @CsvSource({"session, 1", "connection, 0"})
    void thePortDeliversAgain(String owner, int socket) throws Exception {
        try (Site site = new Site("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)\nDEFINE QLOCAL(Q1)");
                Wire wire = new Wire(site.queueManager().port())) {
            site.adapter().setPort(String.valueOf(wire.port()));
            CompletableFuture<Boolean> committed = new CompletableFuture<>();
            CompletableFuture<Void> cut = new CompletableFuture<>();
            TestBean bean = TestBean.transacted("bean", (message, transaction) -> transaction.whenOver(outcome -> {
                committed.complete(outcome);
                Waits.join(cut);
            }));
            site.start(owner, bean, spec -> {
                spec.setEngine("IBM");
                spec.setMaximumSessions("1");
                spec.setMaximumRetries("-1");
            });
            try {
                site.send("1", "2", "3");
                await().until(() -> committed.isDone() && wire.connections() == 2 && receivers(wire).size() == 2);
                cutUntilNoticed(wire, socket);
            } finally {
                cut.complete(null);
            }

            await().until(() -> bean.bodies().size() >= 3 && site.depth("Q1") == 0);
            assertThat(bean.bodies()).containsExactlyInAnyOrder("1", "2", "3");
        }
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "ASF, false", "NON_ASF, true", "NON_ASF, false", "MARKING, true", "MARKING, false"})
    void noMessageStaysLockedOnASocketThatSurvives(Consumers consumer, boolean xa) throws Exception {
        try (Site site = new Site("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)\nDEFINE QLOCAL(Q1)");
                Wire wire = new Wire(site.queueManager().port())) {
            site.adapter().setPort(String.valueOf(wire.port()));
            site.adapter().setQueueWatchInterval("0");
            CompletableFuture<Void> cut = new CompletableFuture<>();
            TestBean.Handler waiting = (message, transaction) -> {
                if (xa) {
                    transaction.skipRollbackAfterFailedEnd();
                }
                Waits.join(cut);
            };
            TestBean bean = xa ? TestBean.transacted("bean", waiting) : TestBean.withoutTransaction("bean", waiting);
            site.start("port", bean, consumer.with(spec -> {
                spec.setMaximumSessions("4");
                spec.setMaximumRetries("-1");
                spec.setDrainTimeout("0");
            }));
            try {
                site.send("1", "2", "3");
                await().until(() -> bean.seen().size() == 3);
                cutUntilNoticed(wire, 0);
            } finally {
                cut.complete(null);
            }

            await().untilAsserted(() -> assertThat(site.depth("Q1")).isZero());
        }
    }

    /** A get that outlives its branch takes a message only if one comes at that moment, so this checks the order. */
    @Test
    void aWaitingGetIsCancelledBeforeItsBranchEnds() throws Exception {
        try (Site site = new Site("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)\nDEFINE QLOCAL(Q1)");
                Wire wire = new Wire(site.queueManager().port())) {
            site.adapter().setPort(String.valueOf(wire.port()));
            site.adapter().setQueueWatchInterval("0");
            TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
            site.start("port", bean, spec -> spec.setNonASFTimeout("600000"));
            Recorder recorder = site.queueManager().recorder();
            await().until(() -> !site.calls(Verb.XA_START).isEmpty() && isWaitingInReceive());
            int session = site.calls(Verb.XA_START).get(0).connection();
            long begun = site.calls(Verb.XA_START).get(0).sequence();

            wire.cut(0);

            List<RecordedCall> endings = await().until(() -> recorder.calls(
                    call -> call.connection() == session && call.sequence() > begun
                            && (call.verb() == Verb.XA_END || cancelsGet(call))),
                    calls -> !calls.isEmpty());
            assertThat(endings.get(0)).matches(OneSocketCutTest::cancelsGet);
            site.send("after");
            await().until(() -> bean.bodies().contains("after"));
        }
    }

    /** Client 10 drops the session's socket by itself. */
    private static boolean cancelsGet(RecordedCall call) {
        return call.verb() == Verb.MQDISC || (call.verb() == Verb.MQCLOSE && call.object().equals("Q1"));
    }

    private static boolean isWaitingInReceive() {
        return Thread.getAllStackTraces().values().stream().anyMatch(frames -> frames.length > 0
                && frames[0].getMethodName().startsWith("wait") && Arrays.stream(frames)
                .anyMatch(frame -> frame.getClassName().endsWith(".ReceivingFinder")));
    }

    /** After a cut, a quiescing close sometimes never returns. That race is rare, so this checks the option. */
    @Test
    void theConnectionConsumerClosesWithoutWaitingForWhatTheClientHolds() throws Exception {
        try (Site site = new Site("DEFINE QLOCAL(Q1) DEFREADA(YES)")) {
            ListenerPortMXBean port = site.start("port", TestBean.transacted("bean", (message, transaction) -> { }),
                    spec -> { });
            int browsing = site.queueManager().recorder().calls(Verb.MQOPEN, "Q1").stream()
                    .filter(open -> (open.options() & CMQC.MQOO_CO_OP) != 0).findFirst().orElseThrow().connection();

            port.stop();

            await().untilAsserted(() -> assertThat(site.queueManager().recorder()
                    .calls(Verb.MQCLOSE, "Q1")).filteredOn(close -> close.connection() == browsing).isNotEmpty()
                    .allMatch(close -> (close.options() & CMQC.MQCO_QUIESCE) == 0));
        }
    }

    /** The number of sockets would not tell, as the port connects again after a second. */
    private static void cutUntilNoticed(Wire wire, int socket) {
        List<String> before = receivers(wire);
        wire.cut(socket);
        await().until(() -> !receivers(wire).containsAll(before));
    }

    /** The client has a thread for each socket that it believes to be open, and names it after the socket. */
    private static List<String> receivers(Wire wire) {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
                .filter(name -> name.startsWith("RcvThread") && name.contains("(" + wire.port() + ")")).toList();
    }
}
