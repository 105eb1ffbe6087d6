// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.command.FaultyRelay.Frame;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.qmgr.wire.SegmentType;
import io.github.backstop.qmgr.wire.XaHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each probe of doctor --scratch fails on a queue manager that gets its one behaviour wrong. */
class ScratchProbesTest {
    private static final String QUEUES = """
            DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ) DEFREADA(YES)
            DEFINE QLOCAL(BOQ) DEFREADA(YES)
            ALTER QMGR DEADQ(' ')
            """;
    private static final int OPTIONS = 8;
    private static final int MATCH_OPTIONS = 72;
    private static final int BACKOUT_COUNT = 96;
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
                fault("qmid", "the connection reached", frame -> {
                    if (frame.is(SegmentType.INITIAL_DATA)) {
                        frame.replace("QM1_2", "QM1_1");
                    }
                }),
                fault("new-messages", "did not select", frame -> frame.replace("BackoutCount = 0", "BackoutCount > 5")),
                fault("count-selector", "did not select",
                        frame -> frame.replace("BackoutCount = 1", "BackoutCount = 2")),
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
                fault("two-phase-commit", "on the queue after xa_commit",
                        answers(SegmentType.XA_COMMIT, SegmentType.XA_ROLLBACK, false)),
                fault("recovery", "does not list", frame -> {
                    if (frame.answers(SegmentType.XA_RECOVER)) {
                        frame.replace("backstop doctor", "another manager");
                    }
                }),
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

    /** Carries out one XA call in place of another. */
    private static Consumer<Frame> answers(SegmentType asked, SegmentType done, boolean onePhase) {
        AtomicBoolean swapped = new AtomicBoolean();
        return frame -> {
            if (frame.is(asked)) {
                swapped.set(true);
                frame.retype(done.number());
                frame.change("TSHM", XA_RETURN_VALUE + 4, flags -> onePhase ? XaHeader.ONE_PHASE : flags);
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
                relay.hideCuts();
            }
            CommandRun run = doctor(relay, "--timeout=2 --probe=" + probe);

            assertThat(run.out().lines().filter(line -> line.contains("(probe " + probe + ")"))).as(run.toString())
                    .singleElement().asString().contains(symptom);
            assertThat(run.out().lines().filter(line -> line.startsWith("FAIL"))).singleElement().asString()
                    .containsAnyOf(": set ", "no setting avoids");
            assertThat(run.exitCode()).isEqualTo(probe.equals("new-messages") ? 0 : 1);
        }
    }

    @Test
    void everyProbeHasAFault() {
        String refusal = CommandRun.on(mq, "doctor --scratch IN,BOQ --probe none").err();

        assertThat(refusal.lines().findFirst().orElseThrow().replaceFirst(".*choose from ", "").split(", "))
                .containsExactlyInAnyOrderElementsOf(faults().map(fault -> (String) fault.get()[0]).toList());
    }

    @Test
    void everyFeaturePassesThroughTheSameRelayWithoutAFault() throws IOException {
        mq.mqsc("ALTER QLOCAL(IN) BOTHRESH(1)");
        try (FaultyRelay relay = new FaultyRelay(mq.port(), NONE)) {
            CommandRun run = doctor(relay, "--json");

            assertThat(run.exitCode()).as(run.toString()).isZero();
            assertThat(new JSONObject(run.out()).getJSONArray("verdicts")).hasSize(10)
                    .allMatch(verdict -> ((JSONObject) verdict).getString("result").equals("PASS"));
            assertThat(run.out()).contains("outlives its connection");
            assertThat(List.of("IN", "BOQ")).allMatch(name -> mq.queue(name).depth() == 0);
        }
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
