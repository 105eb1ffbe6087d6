// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.command.FaultyRelay.Frame;
import io.github.backstop.command.doctor.AcceptanceSuite;
import io.github.backstop.qmgr.wire.SegmentType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The suite and the queue manager each run in a process of their own, as they do for a user. */
@Tag("tools")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AcceptanceSuiteTest {
    private final Map<String, String> environment = new HashMap<>();
    @TempDir
    private Path directory;
    private DeveloperQueueManager mq;
    private volatile Process suite;

    @BeforeEach
    void startQueueManager() throws Exception {
        // The harder case for an interrupted run. The gate runs the suite without it.
        mq = new DeveloperQueueManager("--variant=KEEP_ENDED_BRANCHES");
        mq.fill();
        environment.putAll(Map.of("MQ_HOST", "127.0.0.1", "MQ_PORT", String.valueOf(mq.port()), "MQ_PASSWORD",
                DeveloperQueueManager.PASSWORD));
    }

    @AfterEach
    void stop() throws Exception {
        if (suite != null) {
            suite.destroyForcibly().waitFor();
        }
        mq.close();
    }

    @Test
    void passesAfterAnInterruptedRunAndAgainBehindTheAdapterAndChangesNothing() throws Exception {
        String before = mq.contents();
        assertThat(before).contains("SYSTEM.ADMIN.COMMAND.QUEUE", "CURDEPTH(1)", "PASSALL", "somebody's order");
        AtomicBoolean endsDelivery = new AtomicBoolean();
        runThrough(frame -> {
            if (frame.is(SegmentType.XA_END)) {
                endsDelivery.set(frame.text().contains("backstop doctor")); // a port also ends empty branches
            } else if (frame.answers(SegmentType.XA_END) && endsDelivery.get()) {
                suite.destroyForcibly().onExit().join();
            }
        });
        await().until(() -> mq.mqsc("DISPLAY QLOCAL(DEV.BACKSTOP.IN) IPPROCS").contains("IPPROCS(0)"));
        assertThat(mq.mqsc("DISPLAY QLOCAL(DEV.BACKSTOP.IN) CURDEPTH")).contains("CURDEPTH(1)"); // and one is locked

        assertThat(run()).as(output()).isZero();
        assertThat(report()).contains("interrupted run", "command level", "PASS    standby",
                "PASS    read ahead", "PASS    move in a batch", "PASS    refusal in a batch",
                "PASS    question about a subscription",
                "PASS    dead letter, engine=IBM", "PASS    resend to a subscription", "not passed: 0, notes: 0");

        assertThat(run("-Dibm.rar=" + StandInArchive.write(directory))).as(output()).isZero();
        assertThat(report()).contains("IBM's adapter: stand-in", "PASS    IBM's adapter, retryFor", "notes: 0");
        await().untilAsserted(() -> assertThat(mq.contents()).isEqualTo(before));
    }

    @Test
    void failsOnAQueueManagerThatIgnoresTheBackoutCountInASelectorOrChangesAHeader() throws Exception {
        assertThat(runThrough(frame -> {
            frame.replace("BackoutCount = 0", "BackoutCount < 9");
            frame.replace("<tenant>acme<", "<tenant>ACME<");
        })).as(output()).isOne();

        assertThat(report()).contains("FAIL    direct receive", "FAIL    backout count selector", "PASS    recovery",
                "FAIL    MQRFH2 in a move", "route.tenant=acme");
    }

    @Test
    void failsOnAQueueManagerThatReturnsAnotherSelectorForASubscription() throws Exception {
        assertThat(runThrough(frame -> {
            if (frame.answers(SegmentType.MQSUB)) {
                frame.replace("backstop_city", "backstop_town");
            }
        })).as(output()).isOne();

        assertThat(report()).contains("FAIL    question about a subscription", "backstop_town", "not passed: 1,");
    }

    @Test
    void passesWithAnotherLayoutOfTheHeader() throws Exception {
        assertThat(runThrough(frame -> frame.replace("<region>north</region><amount dt='i4'>12</amount>",
                "<amount dt=\"i4\">12</amount><region>north</region>"))).as(output()).isZero();
        assertThat(report()).contains("keep every value, in another layout");
    }

    @Test
    void failsOnAQueueManagerThatKeepsMarksOrMisreadsIds() throws Exception {
        assertThat(runThrough(ScratchProbesTest.keepsAMarkAfterABackout().andThen(ScratchProbesTest::misreadsIds)))
                .as(output()).isOne();

        assertThat(report()).contains("FAIL    browse marks: the message was still marked after a backout",
                "FAIL    message id selector", "not passed: 2,");
    }

    @Test
    void failsWhereASubscriptionsQueueTakesNoPutAndLeavesNothingBehind() throws Exception {
        mq.mqsc("SET AUTHREC PROFILE('SYSTEM.MANAGED.DURABLE.**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHRMV(PUT)");
        String before = mq.contents();

        assertThat(run()).as(output()).isOne();

        assertThat(report()).contains("FAIL    resend to a subscription", "FAIL    put to a subscription's queue",
                "PASS    get beside a subscriber", "2035", "not passed: 2,");
        await().untilAsserted(() -> assertThat(mq.contents()).isEqualTo(before));
    }

    @Test
    void onASharedQueueManagerItAsksForGrantsOnItsOwnSubscriptionsOnly() throws Exception {
        mq.mqsc("DELETE AUTHREC PROFILE('SYSTEM.MANAGED.DURABLE.**') OBJTYPE(QUEUE) PRINCIPAL('app')");
        mq.mqsc(Files.readString(Path.of("acceptance.mqsc")));

        assertThat(run()).as(output()).isOne();
        List<String> grants = output().lines().map(String::strip).filter(line -> line.startsWith("SET AUTH")).toList();
        assertThat(grants).hasSize(2).noneMatch(grant -> grant.contains("*"));

        mq.mqsc(String.join("\n", grants));
        assertThat(run()).as(output()).isZero();
        assertThat(mq.mqsc("DISPLAY SUB(*)")).doesNotContain("backstop-acceptance");
    }

    @Test
    void needsNoObjectOutsideItsPrefixAndLeavesSuchADeadLetterQueueAlone() throws Exception {
        mq.mqsc(Files.readString(Path.of("acceptance.mqsc")).replace("DEV.", "TRY.") + """
                DELETE AUTHREC PROFILE('DEV.**') OBJTYPE(QUEUE) PRINCIPAL('app')
                DELETE AUTHREC PROFILE('DEV.BACKSTOP.**') OBJTYPE(QUEUE) PRINCIPAL('app')
                DELETE AUTHREC PROFILE('DEV.DEAD.LETTER.*') OBJTYPE(QUEUE) PRINCIPAL('app')""");
        String before = mq.contents();
        assertThat(before).contains("TRY.BACKSTOP.**").doesNotContain("DEV.DEAD.LETTER.*");
        Path file = Files.write(directory.resolve("mq.properties"), List.of("channel=DEV.APP.SVRCONN", "userName=app",
                "connectionNameList=127.0.0.1(" + mq.port() + ")", "password=" + DeveloperQueueManager.PASSWORD));
        environment.clear();
        environment.putAll(Map.of("MQ_CONNECTION", file.toString(), "MQ_PREFIX", "TRY."));

        assertThat(run()).as(output()).isZero();

        assertThat(report()).contains("NOTE    dead letter: not tried", "notes: 1");
        await().untilAsserted(() -> assertThat(mq.contents()).isEqualTo(before));
    }

    @Test
    void refusesQueuesWithOthersMessagesAndSaysWhatIsWrongWithItsSettings() throws Exception {
        for (String queue : List.of("IN", "BOQ", "EXCLUSIVE", "NO.BOQ")) {
            mq.put("DEV.BACKSTOP." + queue);
        }
        String before = mq.contents();
        assertThat(run()).as(output()).isOne();
        assertThat(report()).contains("must be an empty local queue", "Passed: 0, not passed: 4");
        await().untilAsserted(() -> assertThat(mq.contents()).isEqualTo(before));

        environment.put("MQ_PREFIX", "DEV.OTHER.");
        assertThat(run()).isOne();
        assertThat(report()).contains("Apply acceptance.mqsc");

        environment.put("MQ_USER", "alice");
        assertThat(run()).isOne();
        assertThat(report()).contains("UNTRIED", "2035").doesNotContain("alice");

        environment.put("MQ_CONNECTION", "mq.properties");
        assertThat(run()).isEqualTo(2);
        assertThat(output()).contains("MQ_HOST does not go with MQ_CONNECTION");

        environment.keySet().retainAll(List.of("MQ_PORT"));
        assertThat(run()).isEqualTo(2);
        assertThat(output()).contains("set MQ_HOST");
        assertThat(directory.resolve("report.txt")).doesNotExist();
    }

    private int runThrough(Consumer<Frame> fault) throws Exception {
        try (FaultyRelay relay = new FaultyRelay(mq.port(), fault)) {
            environment.put("MQ_PORT", String.valueOf(relay.port()));
            return run();
        } finally {
            environment.put("MQ_PORT", String.valueOf(mq.port()));
        }
    }

    private int run(String... options) throws Exception {
        ProcessBuilder builder = StandInArchive.java(options).directory(directory.toFile());
        builder.command().addAll(List.of(AcceptanceSuite.class.getName(), "report.txt"));
        builder.environment().keySet().removeIf(name -> name.startsWith("MQ"));
        builder.environment().putAll(environment);
        suite = builder.redirectOutput(directory.resolve("output").toFile()).start();
        return suite.waitFor();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }

    private String report() throws IOException {
        String report = Files.readString(directory.resolve("report.txt"));
        assertThat(report).doesNotContain("s3cr3t", "127.0.0.1", directory.toString());
        return report;
    }
}
