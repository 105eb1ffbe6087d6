// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user applies the grants that doctor --scratch prints, and repeats the very same command. */
@Tag("tools")
class ScratchGrantsTest {
    private static final String MQSC = """
            DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            SET AUTHREC PROFILE(DLQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOTHRESH(2) BOQNAME(BOQ)
            DEFINE TOPIC(SCRATCH) TOPICSTR('st') MDURMDL(MODEL) MNDURMDL(MODEL)
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
            """;
    private static final String QUEUES = """
            SET AUTHREC PROFILE(IN) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC PROFILE(BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            """;
    private static final String TOPIC = "SET AUTHREC PROFILE(SCRATCH) OBJTYPE(TOPIC) PRINCIPAL('app') AUTHADD";

    @ParameterizedTest
    @ValueSource(strings = {"", QUEUES, QUEUES + TOPIC + "(SUB,RESUME)"})
    void oneRoundOfGrantsIsEnough(String granted, @TempDir Path directory) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        Path report = directory.resolve("report.json");
        try (EmbeddedQueueManager mq = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", "secret")).mqsc(MQSC + granted)
                .start()) {
            String[] doctor = {"doctor", "--scratch=IN,BOQ", "--scratch-topic=st", "--report=" + report,
                "--probe=topic-move,durable-subscription", "--channel=APP", "--user=app",
                "--password-file=" + password, "--address=127.0.0.1(" + mq.port() + ")"};
            CommandRun first = CommandRun.of(doctor);
            assertThat(first.out()).contains("TOPICSTR('st')", report + " was not written")
                    .doesNotContain("FAIL", "whose DEST", "SYSTEM.MANAGED");
            assertThat(first.exitCode()).isOne();
            assertThat(report).doesNotExist();

            mq.mqsc(first.mqsc().replace("<topic object>", "SCRATCH"));
            CommandRun second = CommandRun.of(doctor);

            assertThat(second.out()).contains("PASS    Ports on topics").doesNotContain("was not written");
            assertThat(second.exitCode()).as(second.toString()).isZero();
            assertThat(report).content().contains("\"PASS\"");
        }
    }
}
