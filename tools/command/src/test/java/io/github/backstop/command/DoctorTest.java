// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.connector.TlsQueueManager;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DoctorTest {
    private static final String QUEUES = """
            DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ) MAXMSGL(10000)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(DLQ)
            DEFINE QALIAS(ALIAS) TARGET(IN)
            ALTER QMGR DEADQ(DLQ)
            """;

    @ParameterizedTest
    @ValueSource(strings = {"ALTER QL(IN) BOTHRESH(1)", "ALTER QL(IN) BOTHRESH(5)", "ALTER QL(IN) BOQNAME(' ')",
        "ALTER QL(IN) BOQNAME('lower.case')", "ALTER QL(IN) BOQNAME(ALIAS)", "ALTER QL(IN) BOQNAME(DLQ)",
        "ALTER QL(IN) NOSHARE", "ALTER QALIAS(ALIAS) GET(DISABLED)", "ALTER QL(BOQ) PUT(DISABLED)",
        "ALTER QL(BOQ) MAXDEPTH(0)", "ALTER QL(BOQ) MAXMSGL(9999)", "ALTER QL(DLQ) MAXMSGL(10000)",
        "ALTER QMGR DEADQ(' ')", "ALTER QL(IN) MAXDEPTH(0)"})
    void thePrintedMqscFixesTheFinding(String fault) {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .mqsc(QUEUES + "ALTER QL(IN) BOTHRESH(0)\n" + fault).start()) {
            CommandRun first = CommandRun.on(mq, "doctor ALIAS --setting profile=production");
            assertThat(first.mqsc()).as(first.toString()).isNotBlank();

            mq.mqsc(first.mqsc());

            assertThat(CommandRun.on(mq, "doctor ALIAS --setting profile=production").out())
                    .contains("WARNING TLS", "Errors: 0, warnings: 1");
        }
    }

    @Test
    void theQuickStartHasADeadLetterQueue() throws IOException {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .mqscFile(Path.of("../distribution/src/dist/setup/queues.mqsc")).start()) {
            // what remains is on purpose: no TLS, and a poison message stops the port
            assertThat(CommandRun.on(mq, "doctor ORDERS --maximum-retries 3").out())
                    .contains("OK      dead-letter queue DEAD.LETTERS", "WARNING TLS", "stops the port",
                            "Errors: 0, warnings: 2");
        }
    }

    @Test
    void theProductionQueuesGrantWhatThePortNeeds(@TempDir Path directory) throws IOException {
        try (EmbeddedQueueManager mq = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("orders", "", "secret"))
                .mqscFile(Path.of("../distribution/src/dist/setup/production/queues.mqsc")).start()) {
            mq.mqsc("ALTER CHANNEL(ORDERS.SVRCONN) CHLTYPE(SVRCONN) SSLCIPH(' ') SSLPEER(' ')");

            assertThat(CommandRun.of("doctor", "ORDERS", "--setting=profile=production", "--channel=ORDERS.SVRCONN",
                    "--user=orders", "--password-file=" + Files.writeString(directory.resolve("password"), "secret"),
                    "--address=127.0.0.1(" + mq.port() + ")").out()).contains("Errors: 0").doesNotContain("AUTHADD");
        }
    }

    @Test
    void definesAMissingTrashQueueWithTheBackoutQueuesLimits() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .mqsc("DEFINE QLOCAL(A) BOQNAME(B)\nDEFINE QLOCAL(B) MAXDEPTH(77) MAXMSGL(5000)").start()) {
            String definition = "DEFINE QLOCAL('A.TRASH') MAXMSGL(5000) MAXDEPTH(77)";
            assertThat(CommandRun.on(mq, "doctor A").out()).contains(definition, "PROFILE('A.TRASH')");

            mq.mqsc(definition);
            assertThat(CommandRun.on(mq, "doctor A").out()).contains("trash queue A.TRASH").doesNotContain("'A.TRASH'");
        }
    }

    @Test
    void saysWhenItAssumesMaximumRetries() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start()) {
            assertThat(CommandRun.on(mq, "doctor IN").out()).contains("assuming maximumRetries=0", "--maximum-retries");
            assertThat(CommandRun.on(mq, "doctor IN --maximum-retries 0").out()).contains("the first failure")
                    .doesNotContain("assuming");
        }
    }

    @Test
    @Tag("tools")
    void playsTheScenariosAndLeavesNothingBehind() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start()) {
            CommandRun run = CommandRun.on(mq, "doctor --scratch IN,BOQ");

            assertThat(run.exitCode()).as(run.toString()).isZero();
            assertThat(run.out().lines().filter(line -> line.contains("after 2 XA rollbacks"))).hasSize(6);
            assertThat(run.out()).contains("OK      direct receive", "rolls back with its connection", "PASS    Cut")
                    .doesNotContain("FAIL");
            assertThat(run.out().lines().filter(line -> line.startsWith("UNTRIED"))).containsExactly(
                    "UNTRIED Ports on topics", "UNTRIED Moves to the dead-letter queue",
                    "UNTRIED Failover of the queue manager",
                    "UNTRIED Reading all queue managers of a group (readAllMembers; no probe)",
                    "UNTRIED Sending and moving to remote or cluster queues (no probe)");
            assertThat(run.out()).contains("PASS    Retries for a time", "PASS    Fetching back", "PASS    Replies",
                    "PASS    Batches", "PASS    Local transactions");
            assertThat(List.of("IN", "BOQ", "DLQ")).allMatch(name -> mq.queue(name).depth() == 0);
        }
    }

    @Test
    void refusesAScratchQueueThatHoldsAMessage() {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start()) {
            CommandRun.on(mq, "put IN order");

            CommandRun run = CommandRun.on(mq, "doctor IN --scratch IN,BOQ --json");

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(new JSONObject(run.out()).getJSONArray("findings").toString()).contains("must be an empty");
            assertThat(mq.queue("IN").depth()).isEqualTo(1);
        }
    }

    @Test
    void checksMutualTls(@TempDir Path directory) throws Exception {
        try (TlsQueueManager mq = TlsQueueManager.start(directory, QUEUES)) {
            String file = Files.write(directory.resolve("connection"),
                    mq.properties().entrySet().stream().map(Object::toString).toList()).toString();

            assertThat(CommandRun.of("doctor", "--connection", file).out()).contains("OK      TLS")
                    .doesNotContain(TlsQueueManager.SECRET);
            assertThat(CommandRun.of("doctor", "--connection", file, "--property", "sslPeerName=CN=OTHER").out())
                    .contains("ERROR   connection");
        }
    }

    @ParameterizedTest
    @CsvSource({"31, OK, is valid until, 0", "29, WARNING, expires on, 0", "-1, WARNING, expired on, 1"})
    void readsTheDatesOfTheClientCertificate(int days, String status, String words, int errors, @TempDir Path directory)
            throws Exception {
        try (TlsQueueManager mq = TlsQueueManager.start(directory, QUEUES)) {
            Instant end = Instant.now().plus(days, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
            mq.renew(Instant.EPOCH, end);
            Path file = Files.write(directory.resolve("connection"),
                    mq.properties().entrySet().stream().map(Object::toString).toList());

            assertThat(CommandRun.of("doctor", "--connection=" + file).out()).contains("Errors: " + errors)
                    .containsPattern(status + " +certificate: .*app.p12 " + words + " " + end);
        }
    }

    @Test
    void thePrintedMqscGrantsTheMissingAuthorities(@TempDir Path directory) throws IOException {
        String password = Files.writeString(directory.resolve("password"), "secret").toString();
        try (EmbeddedQueueManager mq = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", "secret")).mqsc(QUEUES + """
                DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                SET AUTHREC PROFILE(BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,PASSALL,INQ)
                """).start()) {
            String[] doctor = {"doctor", "IN", "--channel=APP", "--user=app", "--password-file", password,
                "--address=127.0.0.1(" + mq.port() + ")"};
            CommandRun first = CommandRun.of(doctor);
            assertThat(first.out()).contains("2035", "Errors: 2");

            mq.mqsc(first.mqsc());

            assertThat(CommandRun.of(doctor).out()).contains("Errors: 0");
        }
    }
}
