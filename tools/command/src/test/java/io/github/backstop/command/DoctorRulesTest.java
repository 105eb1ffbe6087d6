// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Doctor judges a queue as the port's start and explain do. */
@Tag("tools")
class DoctorRulesTest {

    private static final String QUEUES = """
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(PLAIN) BOQNAME(BOQ)
            DEFINE QLOCAL(ORDERS) BOTHRESH(3) BOQNAME(BOQ)
            DEFINE QALIAS(ORDERS.GET) TARGET(ORDERS) PUT(DISABLED)
            DEFINE QLOCAL(ONE.IN) BOTHRESH(1) BOQNAME(BOQ)
            DEFINE QLOCAL(QM2) USAGE(XMITQ)
            DEFINE QREMOTE(FAR.BOQ) RNAME(BOQ) RQMNAME(QM2)
            DEFINE QLOCAL(FAR.IN) BOTHRESH(3) BOQNAME(FAR.BOQ)
            """;

    private static EmbeddedQueueManager mq;

    @BeforeAll
    static void start() {
        mq = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start();
    }

    @AfterAll
    static void stop() {
        mq.close();
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 0", "ORDERS, 3", "ORDERS, 5"})
    void itAdvisesNoThresholdAndExplainHasNoWarningAboutItsAdvice(String queue, int retries) {
        CommandRun doctor = CommandRun.on(mq, "doctor " + queue + " --maximum-retries " + retries);

        assertThat(doctor.out()).contains("set profile=production", "in place of maximumRetries");
        assertThat(doctor.out()).doesNotContainPattern("BOTHRESH\\([1-9]");
        assertThat(doctor.mqsc()).as("alone, BOTHRESH(0) would stop the port").doesNotContain("BOTHRESH");
        assertThat(CommandRun.of("explain", "profile=production", "BOTHRESH=0", "BOQNAME=BOQ", "DEADQ=DLQ").out())
                .contains("retryFor").doesNotContain("Warning");
    }

    @Test
    void aPortThatWouldNotStartIsAnError() {
        CommandRun run = CommandRun.on(mq, "doctor ONE.IN --maximum-retries 5 --features outage-detection");

        assertThat(run.out()).containsPattern("ERROR   queue ONE.IN: .*false with BOTHRESH\\(1\\)");
        assertThat(run.exitCode()).isOne();
    }

    @Test
    void aRemoteBackoutQueueIsNotSaidToBeReadable() {
        assertThat(CommandRun.on(mq, "doctor FAR.IN --maximum-retries 5 --features outage-detection").out())
                .contains("cannot be fetched back").doesNotContainPattern("FAR.BOQ: the user has .*GET");
    }

    @Test
    void anAliasThatTakesNoPutsNeedsAuthorityOnItsTarget(@TempDir Path directory) throws IOException {
        try (EmbeddedQueueManager secured = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", "secret")).mqsc(QUEUES + """
                DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                SET AUTHREC PROFILE('**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
                SET AUTHREC PROFILE(ORDERS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(INQ)
                """).start()) {
            String[] doctor = {"doctor", "ORDERS.GET", "--setting=retryFor=900", "--channel=APP", "--user=app",
                "--password-file=" + Files.writeString(directory.resolve("password"), "secret"),
                "--address=127.0.0.1(" + secured.port() + ")"};

            CommandRun first = CommandRun.of(doctor);
            assertThat(first.out()).contains("would not start", "alias ORDERS.GET has PUT(DISABLED)");
            List<String> withProfile = new ArrayList<>(List.of(doctor));
            withProfile.set(2, "--setting=profile=production");
            assertThat(CommandRun.of(withProfile.toArray(String[]::new)).out())
                    .contains("would run without the production profile's value: retryFor=900");
            withProfile.add("--setting=outageDetection=true");
            assertThat(CommandRun.of(withProfile.toArray(String[]::new)).out()).contains("would not start");
            secured.mqsc(first.mqsc().lines().filter(line -> line.contains("SET AUTHREC")).findFirst().orElseThrow());

            assertThat(CommandRun.of(doctor).out()).contains("messages are put back on ORDERS", "Errors: 0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN --setting retryfore=9", "PLAIN --setting retryFor=x", "PLAIN --setting BOTHRESH=3",
        "--setting retryFor=9", "PLAIN --setting maximumRetries=1 --maximum-retries 2", "PLAIN --setting profile"})
    void aSettingThatWouldHaveNoEffectIsRefused(String words) {
        assertThat(CommandRun.on(mq, "doctor " + words).exitCode()).isEqualTo(2);
    }
}
