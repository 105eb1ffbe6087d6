// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ChannelDoctorTest {
    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("""
            DEFINE QLOCAL(A) BOQNAME(BOQ)
            DEFINE QLOCAL(B) BOQNAME(BOQ)
            DEFINE QLOCAL(BOQ)
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            """).start();

    @AfterEach
    void close() {
        mq.close();
    }

    private CommandRun doctor(String options) {
        return CommandRun.on(mq, "doctor A B --channel APP --setting profile=production " + options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SHARECNV(1) MAXINST(12)                | --servers 1                                  | MAXINST(13)
            SHARECNV(0) MAXINSTC(12)               | --servers 3                                  | MAXINSTC(13)
            SHARECNV(1) MAXINST(38) MAXINSTC(13)   | --servers 3                                  | MAXINST(39)
            SHARECNV(1) MAXINST(9) MAXINSTC(9)     | --setting maximumSessions=10    | MAXINST(33) MAXINSTC(33)
            SHARECNV(10) MAXINST(3)                | --setting maximumSessions=10                 | MAXINST(4)
            SHARECNV(10) MAXINST(12)               | --property shareConvAllowed=NO               | MAXINST(13)
            """)
    void thePrintedCommandMakesThePortsFit(String limits, String options, String raised) {
        mq.mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) " + limits);

        CommandRun first = doctor(options);

        assertThat(first.out()).contains("WARNING channel APP");
        assertThat(first.out().lines().map(String::strip)).contains("ALTER CHANNEL('APP') CHLTYPE(SVRCONN) " + raised);
        mq.mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) " + raised);
        assertThat(doctor(options).out()).contains("OK      channel APP");
    }

    /** Only the port on A gets Backstop's consumer, which needs one connection more. */
    @ParameterizedTest
    @CsvSource({"AUTO, 16", "IBM, 15"})
    void aBothreshCostsAPortWithSeveralSessionsAConnection(String engine, int need) {
        mq.mqsc("ALTER QLOCAL(A) BOTHRESH(3)\nALTER CHANNEL(APP) CHLTYPE(SVRCONN) SHARECNV(1) MAXINST(9)");

        assertThat(CommandRun.on(mq, "doctor A B --channel APP --setting maximumSessions=2 --setting engine=" + engine)
                .out()).contains("CHLTYPE(SVRCONN) MAXINST(" + need + ")");
    }

    @Test
    void anExclusiveQueueThatAPortIsReadingIsNoError() throws MQException {
        mq.mqsc("ALTER QLOCAL(A) DEFSOPT(EXCL)");
        MQQueueManager reader = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + mq.port() + ")",
                "addressTimeout", "300")).baseConnection();
        try {
            reader.accessQueue("A", CMQC.MQOO_INPUT_AS_Q_DEF);

            assertThat(doctor("--servers 2").out()).contains("WARNING queue A: a consumer has it to itself", "BOQ")
                    .doesNotContain("ERROR");
        } finally {
            reader.disconnect();
        }
    }

    @Test
    void aNeedAboveTheDefaultOfMaxChannelsIsNamed() {
        mq.mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) SHARECNV(1)");

        assertThat(doctor("--servers 8").out()).contains("WARNING channel APP: MaxChannels", "room for 104");
    }

    @Test
    void refusesANumberOfServersThatCannotBe() {
        assertThat(doctor("--servers 0").exitCode()).isEqualTo(2);
    }

    @Test
    void statesTheNeedUntilTheUserHasTheAuthoritiesOfTheManual(@TempDir Path directory) throws IOException {
        String password = Files.writeString(directory.resolve("password"), "secret").toString();
        try (EmbeddedQueueManager secured = QuickUsers.add(EmbeddedQueueManager.named("QM2")::users,
                QuickUsers.line("app", "", "secret")).mqsc("""
                DEFINE QLOCAL(A)
                DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                """).start()) {
            String[] doctor = {"doctor", "A", "--channel=APP", "--user=app", "--password-file", password,
                "--address=127.0.0.1(" + secured.port() + ")"};
            for (String grant : new String[] {"PROFILE(SYSTEM.ADMIN.COMMAND.QUEUE) OBJTYPE(QUEUE) AUTHADD(PUT,INQ)",
                "PROFILE(SYSTEM.DEFAULT.MODEL.QUEUE) OBJTYPE(QUEUE) AUTHADD(GET,DSP)", "OBJTYPE(QMGR) AUTHADD(DSP)",
                "PROFILE(APP) OBJTYPE(CHANNEL) AUTHADD(DSP)"}) {
                assertThat(CommandRun.of(doctor).out()).as("before " + grant)
                        .contains("may not display the channel", "1 port needs up to 11 connections");
                secured.mqsc("SET AUTHREC " + grant + " PRINCIPAL('app')");
            }

            assertThat(CommandRun.of(doctor).out()).contains("OK      channel APP");
        }
    }
}
