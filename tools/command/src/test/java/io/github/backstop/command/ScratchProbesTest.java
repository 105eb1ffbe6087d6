// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.command.FaultyRelay.Frame;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.qmgr.wire.SegmentType;
import io.github.backstop.qmgr.wire.XaHeader;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each probe of doctor --scratch fails on a queue manager that gets its one behaviour wrong. */
@Tag("tools")
class ScratchProbesTest {
    private static final String QUEUES = """
            DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ) DEFREADA(YES)
            DEFINE QLOCAL(BOQ) DEFREADA(YES)
            ALTER QMGR DEADQ(' ')
            DEFINE QLOCAL(DLQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOTHRESH(2) BOQNAME(BOQ)
            DEFINE TOPIC(SCRATCH) TOPICSTR('scratch') MDURMDL(MODEL) MNDURMDL(MODEL)
            """;
    private static final int OPTIONS = 8;
    private static final int MATCH_OPTIONS = 72;
    private static final int BACKOUT_COUNT = 96;
    private static final int COMPLETION_CODE = 40;
    private static final int XA_RETURN_VALUE = 40;
    private static final Consumer<Frame> NONE = frame -> { };

    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc(QUEUES)
            .variant(Variant.KEEP_ENDED_BRANCHES).start();

    @AfterEach
    void stop() {
        mq.close();
    }

    static Stream<Arguments> faults() {
        Stream<Arguments> ports = Stream.of("default", "backstop", "non-asf").flatMap(port -> Stream.of(
                fault(port + "-stop", "but saw", answers(SegmentType.XA_ROLLBACK, SegmentType.XA_COMMIT, true)),
                fault(port + "-move", "but saw", frame -> {
                    if (frame.is(SegmentType.MQPUT) || frame.is(SegmentType.SPI)) {
                        frame.change("PMO ", OPTIONS, options -> (options & CMQC.MQPMO_PASS_ALL_CONTEXT) == 0 ? options
                                : options | CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_SYNCPOINT);
                    }
                })));
        return Stream.concat(ports, Stream.of(
                fault("qmid", "The connection reached", frame -> {
                    if (frame.is(SegmentType.INITIAL_DATA)) {
                        frame.replace("QM1_2", "QM1_1");
                    }
                }),
                fault("new-messages", "did not select", frame -> frame.replace("BackoutCount = 0", "BackoutCount > 5")),
                fault("count-selector", "did not select",
                        frame -> frame.replace("BackoutCount = 1", "BackoutCount = 2")),
                fault("id-selector", "did not select", ScratchProbesTest::misreadsIds),
                fault("marks", "still marked", keepsAMarkAfterABackout()),
                fault("tokens", "by token", ignores("GMO ", MATCH_OPTIONS, CMQC.MQMO_MATCH_MSG_TOKEN)),
                fault("marks", "still saw", ignores("GMO ", OPTIONS, CMQC.MQGMO_MARK_BROWSE_CO_OP)),
                fault("unmark", "left the mark", ignores("GMO ", OPTIONS, CMQC.MQGMO_UNMARK_BROWSE_HANDLE)),
                fault("inquiry", "a port reads", frame -> {
                    if (frame.answers(SegmentType.MQINQ)) {
                        frame.replace("(?s)BOQ(?=.{93})", "\u00c2\u00d6\u00d8"); // in EBCDIC, where a port asks
                    }
                }),
                fault("context", "did not arrive with", ignores("PMO ", OPTIONS, CMQC.MQPMO_PASS_ALL_CONTEXT)),
                fault("atomic-move", "and 1 on BOQ", ignores("PMO ", OPTIONS, CMQC.MQPMO_SYNCPOINT)),
                fault("put-back", "counts were [1]", frame -> {
                    if (frame.answers(SegmentType.MQGET)) {
                        frame.change("MD  ", BACKOUT_COUNT, count -> 1);
                    }
                }),
                fault("fetch-back", "cannot be recognised", ignores("PMO ", OPTIONS, CMQC.MQPMO_PASS_ALL_CONTEXT)),
                fault("retry-for", "but saw", answers(SegmentType.XA_ROLLBACK, SegmentType.XA_COMMIT, true)),
                fault("keep-order", "but saw", answers(SegmentType.XA_ROLLBACK, SegmentType.XA_COMMIT, true)),
                fault("shared-reply", "and 2 replies", ignores("PMO ", OPTIONS, CMQC.MQPMO_SYNCPOINT)),
                fault("batch", "counts were []", answers(SegmentType.XA_ROLLBACK, SegmentType.XA_COMMIT, true)),
                fault("local-transaction", "counts were []", answers(SegmentType.MQBACK, SegmentType.MQCMIT, false)),
                fault("two-phase-commit", "on the queue after xa_commit",
                        answers(SegmentType.XA_COMMIT, SegmentType.XA_ROLLBACK, false)),
                fault("recovery", "does not list", frame -> {
                    if (frame.answers(SegmentType.XA_RECOVER)) {
                        frame.replace("backstop doctor", "another manager");
                    }
                }),
                fault("topic-move", "got []", answers(SegmentType.XA_ROLLBACK, SegmentType.XA_COMMIT, true)),
                fault("durable-subscription", "counts [1, 0]", answers(SegmentType.MQBACK, SegmentType.MQCMIT, false)),
                fault("dead-letter", "has the format", frame -> frame.replace("MQDEAD  ", "MQSTR   ")),
                fault("failover", "does not list", forgetsInAFailover()),
                fault("cut-during-delivery", "still locked", NONE),
                fault("cut-after-end", "stays locked", frame -> {
                    if (frame.is(SegmentType.XA_ROLLBACK)) {
                        frame.replace("backstop doctor", "unknown to this");
                    }
                })));
    }

    private static Arguments fault(String probe, String symptom, Consumer<Frame> fault) {
        return Arguments.of(probe, symptom, fault);
    }

    private static Consumer<Frame> ignores(String structure, int offset, int option) {
        return frame -> frame.change(structure, offset, options -> options & ~option);
    }

    static void misreadsIds(Frame frame) {
        frame.replace("NOT \\(JMSMessageID <>", "NOT (JMSMessageID  =");
    }

    /** A browse for unmarked messages that marks nothing itself finds none, while any message has had a shared mark. */
    static Consumer<Frame> keepsAMarkAfterABackout() {
        AtomicBoolean marked = new AtomicBoolean();
        AtomicBoolean hides = new AtomicBoolean();
        return frame -> {
            if (frame.is(SegmentType.MQDISC)) {
                marked.set(false);
            } else if (frame.is(SegmentType.MQGET)) {
                frame.change("GMO ", OPTIONS, options -> {
                    boolean marks = (options & CMQC.MQGMO_MARK_BROWSE_CO_OP) != 0;
                    hides.set(marked.get() && !marks && (options & CMQC.MQGMO_UNMARKED_BROWSE_MSG) != 0);
                    marked.compareAndSet(false, marks);
                    return options;
                });
            } else if (frame.answers(SegmentType.MQGET) && hides.getAndSet(false)) {
                frame.change("TSHM", COMPLETION_CODE, code -> CMQC.MQCC_FAILED);
                frame.change("TSHM", COMPLETION_CODE + 4, reason -> CMQC.MQRC_NO_MSG_AVAILABLE);
            }
        };
    }

    /** Ends the connection on which doctor watches for the failover, and then denies the branch. */
    private static Consumer<Frame> forgetsInAFailover() {
        AtomicBoolean prepared = new AtomicBoolean();
        return frame -> {
            if (frame.answers(SegmentType.XA_PREPARE)) {
                prepared.set(true);
            } else if (frame.is(SegmentType.MQINQ) && prepared.getAndSet(false)) {
                frame.cut();
            } else if (frame.answers(SegmentType.XA_RECOVER)) {
                frame.replace("backstop doctor", "another manager");
            }
        };
    }

    /** Carries out one call in place of another. */
    private static Consumer<Frame> answers(SegmentType asked, SegmentType done, boolean onePhase) {
        AtomicBoolean swapped = new AtomicBoolean();
        return frame -> {
            if (frame.is(asked)) {
                swapped.set(true);
                frame.retype(done.number());
                if (onePhase) {
                    frame.change("TSHM", XA_RETURN_VALUE + 4, flags -> XaHeader.ONE_PHASE);
                }
            } else if (frame.answers(done) && swapped.getAndSet(false)) {
                frame.retype(asked.number() + SegmentType.REPLY);
            }
        };
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void theProbeFails(String probe, String symptom, Consumer<Frame> fault) throws IOException {
        try (FaultyRelay relay = new FaultyRelay(mq.port(), fault)) {
            if (probe.equals("cut-during-delivery")) {
                relay.hideCutsUntil(new CompletableFuture<>());
            }
            if (probe.equals("dead-letter")) {
                mq.mqsc("ALTER QMGR DEADQ(DLQ)");
            }
            // the short limit is for the probes that fail by running into it
            String options = probe.matches("topic-move|dead-letter|failover") ? "" : "--timeout=2 ";
            CommandRun run = doctor(relay, options + "--probe=" + probe
                    + (probe.matches("topic-move|durable-subscription") ? " --scratch-topic=scratch" : ""));

            assertThat(run.out().lines().filter(line -> line.contains("(probe " + probe + ")"))).as(run.toString())
                    .singleElement().asString().contains(symptom);
            assertThat(run.out().lines().filter(line -> line.startsWith("FAIL")))
                    .hasSize(probe.endsWith("-selector") ? 2 : 1) // retryFor needs them too
                    .allSatisfy(line -> assertThat(line).containsAnyOf(": set ", ": define ", "no setting avoids"));
            assertThat(run.exitCode()).isEqualTo(probe.matches("new-messages|batch|local-transaction") ? 0 : 1);
        }
    }

    @Test
    void aQueueManagerThatIsSlowToNoticeACutIsNotTakenForOneThatKeepsTheBranch() throws IOException {
        CompletableFuture<Void> noticed = new CompletableFuture<>();
        AtomicBoolean ended = new AtomicBoolean();
        AtomicInteger looks = new AtomicInteger();
        try (EmbeddedQueueManager slow = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start();
                FaultyRelay relay = new FaultyRelay(slow.port(), frame -> {
                    if (frame.is(SegmentType.XA_END)) {
                        ended.set(true);
                    } else if (ended.get() && frame.is(SegmentType.MQGET) && looks.incrementAndGet() > 120) {
                        noticed.complete(null); // more looks than fit into two seconds
                    }
                })) {
            relay.hideCutsUntil(noticed);

            assertThat(doctor(relay, "--probe=cut-after-end").out()).contains("rolls back with its connection");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "SELECTOR_.*")
    void retryForFailsWithTheSelectorsThatItNeeds(Variant variant) {
        try (EmbeddedQueueManager other = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).variant(variant).start()) {
            CommandRun run = CommandRun.on(other, "doctor --scratch IN,BOQ --probe count-selector,id-selector");

            assertThat(run.out()).contains("FAIL    Retries for a time");
            assertThat(run.out().lines().filter(line -> line.contains("redeliveryDelay=0")))
                    .allMatch(line -> line.contains("retryFor=0"));
            assertThat(run.exitCode()).isOne();
        }
    }

    @Test
    void retryForIsUntriedWhereBothQueuesHaveAThreshold() {
        mq.mqsc("ALTER QLOCAL(BOQ) BOTHRESH(5)");

        CommandRun run = CommandRun.on(mq, "doctor --scratch IN,BOQ --probe qmid,retry-for");

        assertThat(run.out()).contains("ALTER QLOCAL('BOQ') BOTHRESH(0)", "UNTRIED Retries for a time", "Errors: 0");
    }

    /** The connection is the probe's own, a second JVM's, and a port's. */
    @ParameterizedTest
    @ValueSource(strings = {"two-phase-commit", "recovery", "default-stop"})
    void aProbeWhoseConnectionTimesOutIsUntried(String probe) throws IOException {
        AtomicBoolean silent = new AtomicBoolean();
        CompletableFuture<Void> over = new CompletableFuture<>();
        try (FaultyRelay relay = new FaultyRelay(mq.port(), frame -> {
            if (frame.is(SegmentType.MQPUT1) || frame.is(SegmentType.MQDISC)) {
                silent.set(frame.is(SegmentType.MQPUT1));
            } else if (frame.is(SegmentType.MQCONN) && silent.get()) {
                Waits.join(over);
            }
        })) {
            CommandRun run = doctor(relay, "--property=addressTimeout=5 --property=shareConvAllowed=false "
                    + "--probe=qmid," + probe);

            assertThat(run.out()).contains("not tried: ", "(probe " + probe + "). The connection failed",
                    "UNTRIED Two-phase", "UNTRIED Ports with IBM's").doesNotContain("NOT_SUPPORTED", "FAIL ");
            assertThat(run.exitCode()).isOne();
        } finally {
            over.complete(null);
        }
    }

    @Test
    void everyProbeHasAFault() {
        String refusal = CommandRun.on(mq, "doctor --scratch IN,BOQ --probe none").err();

        assertThat(refusal.lines().findFirst().orElseThrow().replaceFirst(".*Choose from ", "").split(", "))
                .hasSameElementsAs(faults().map(fault -> (String) fault.get()[0]).toList());
    }

    @Test
    void everyFeaturePassesThroughTheSameRelayWithoutAFault() throws IOException {
        mq.mqsc("ALTER QLOCAL(IN) BOTHRESH(1)");
        try (FaultyRelay relay = new FaultyRelay(mq.port(), NONE)) {
            CommandRun run = doctor(relay, "--json --scratch-topic=scratch");

            assertThat(run.exitCode()).as(run.toString()).isZero();
            assertThat(new JSONObject(run.out()).getJSONArray("verdicts")).hasSize(21)
                    .filteredOn(verdict -> !((JSONObject) verdict).getString("result").equals("PASS"))
                    .map(Object::toString).hasSize(4).allMatch(verdict -> verdict.contains("UNTRIED"));
            assertThat(run.out()).contains("outlives its connection");
            assertThat(List.of("IN", "BOQ")).allMatch(name -> mq.queue(name).depth() == 0);
        }
    }

    @Test
    void theOptionalProbesPassOverARestartAndLeaveOtherDeadLettersAlone(@TempDir Path store) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(out, true, StandardCharsets.UTF_8);
        CompletableFuture<Integer> doctor;
        int port = FreePorts.one();
        try (EmbeddedQueueManager active = EmbeddedQueueManager.named("QM1").store(store).port(port)
                .mqsc(QUEUES + "ALTER QMGR DEADQ(DLQ)").start()) {
            CommandRun.on(active, "put DLQ other");
            doctor = CompletableFuture.supplyAsync(() -> Backstop.run(terminal, terminal, "doctor", "--scratch=IN,BOQ",
                    "--probe=dead-letter,failover", "--timeout=120", "--address=127.0.0.1(" + port + ")"));
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> doctor.isDone() || out.toString(StandardCharsets.UTF_8).contains("Switch over"));
        }
        try (EmbeddedQueueManager standby = EmbeddedQueueManager.named("QM1").store(store).port(port).start()) {
            int exitCode = doctor.get(3, TimeUnit.MINUTES);

            assertThat(out.toString(StandardCharsets.UTF_8)).contains("PASS    Moves to the dead", "PASS    Failover");
            assertThat(exitCode).isZero();
            assertThat(standby.queue("IN").depth()).isZero();
            assertThat(standby.queue("DLQ").depth()).isOne();
        }
    }

    @Test
    void nothingIsPublishedOnATopicWhoseModelNamesAnotherBackoutQueue() {
        mq.mqsc("ALTER QMODEL(MODEL) BOQNAME(DLQ)");

        CommandRun run = CommandRun.on(mq, "doctor --scratch IN,BOQ --scratch-topic scratch "
                + "--probe topic-move,durable-subscription");

        assertThat(run.out().lines().filter(line -> line.contains("model queues must give it"))).hasSize(2);
        assertThat(mq.queue("DLQ").depth()).isZero();
        assertThat(CommandRun.on(mq, "doctor --scratch IN,BOQ --probe topic-move").err()).contains("need each other");
    }

    @Test
    void theNextRunResolvesABranchThatWasLeftInDoubt() throws IOException {
        try (FaultyRelay relay = new FaultyRelay(mq.port(), frame -> {
            if (frame.is(SegmentType.XA_COMMIT) || frame.is(SegmentType.XA_ROLLBACK)) {
                frame.replace("backstop doctor", "unknown to this");
            }
        })) {
            assertThat(doctor(relay, "--probe=two-phase-commit").exitCode()).isEqualTo(1);
        }

        CommandRun next = CommandRun.on(mq, "doctor --scratch IN,BOQ --probe two-phase-commit");

        assertThat(next.out()).contains("interrupted run", "OK      two-phase commit", "UNTRIED Two-phase",
                "Errors: 0");
    }

    @Test
    void theReportHasTheResultsAndNoSecrets(@TempDir Path directory) throws IOException {
        Path connection = Files.writeString(directory.resolve("connection"), "userName=alice\npassword=s3cr3t\n");
        Path report = directory.resolve("report.json");
        try (FaultyRelay relay = new FaultyRelay(mq.port(), frame -> {
            if (frame.answers(SegmentType.XA_OPEN)) {
                // the port cannot start, and its reason names the address
                frame.change("TSHM", XA_RETURN_VALUE, code -> XAException.XAER_RMERR);
            }
        })) {
            doctor(relay, "--probe=qmid,default-stop --connection=" + connection + " --report=" + report);

            assertThat(Files.readString(report)).contains("commandLevel", "\"PASS\"", "\"FAIL\"",
                    "could not connect", "userName")
                    .doesNotContain("s3cr3t", "alice", "127.0.0.1");
            assertThat(doctor(relay, "--report=" + report).err()).contains("must be a new file");
        }
    }

    private static CommandRun doctor(FaultyRelay relay, String options) {
        return CommandRun.of(("doctor --scratch IN,BOQ --address=127.0.0.1(" + relay.port() + ") " + options)
                .split(" "));
    }
}
