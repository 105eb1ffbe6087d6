// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.KeptDir;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroupDoctorTest {

    @Test
    @Tag("tools")
    void eachMemberIsChecked() {
        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
                EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").start()) {
            CommandRun run = CommandRun.of("doctor", "Q",
                    "--address=127.0.0.1(" + first.port() + "),127.0.0.1(" + second.port() + ")");

            assertThat(run.out()).containsSubsequence("member: QM2", "ERROR", "2085", "member: QM1");
            assertThat(run.exitCode()).isNotZero();
        }
    }

    @Test
    void aMemberThatRefusesTheLoginIsNotTakenForAStandby() {
        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("QM1").start();
                EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").mqsc("""
                        ALTER QMGR CHLAUTH(ENABLED)
                        SET CHLAUTH('*') TYPE(ADDRESSMAP) ADDRESS('*') USERSRC(NOACCESS)""").start()) {
            CommandRun run = CommandRun.of("doctor",
                    "--address=127.0.0.1(" + first.port() + "),127.0.0.1(" + second.port() + ")");

            assertThat(run.out()).containsSubsequence("WARNING address 127.0.0.1(" + second.port() + ")", "2035",
                    "Check the password").doesNotContain("standby");
        }
    }

    @Test
    @Tag("slow")
    void aDeadAddressIsAWarningInTheOutputAndInTheReport(@KeptDir Path directory) throws IOException {
        Path report = directory.resolve("report.json");
        try (Socket dead = new Socket(); EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .mqsc("DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ)\nDEFINE QLOCAL(BOQ)").start()) {
            // bound, so that nobody else takes the port, but not listening
            dead.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1(" + dead.getLocalPort() + ")";

            CommandRun run = CommandRun.of("doctor", "--scratch=IN,BOQ", "--probe=qmid", "--report=" + report,
                    "--address=" + address + ",127.0.0.1(" + mq.port() + ")");

            assertThat(run.out()).containsOnlyOnce("WARNING address")
                    .contains("WARNING address " + address + ": MQRC_HOST_NOT_AVAILABLE 2538");
            assertThat(run.exitCode()).as(run.toString()).isZero();
            assertThat(Files.readString(report)).doesNotContain("127.0.0.1");
            assertThat(new JSONObject(Files.readString(report)).getJSONArray("addresses").toList()).containsExactly(
                    Map.of("entry", 1, "status", "WARNING", "reason", "MQRC_HOST_NOT_AVAILABLE 2538"),
                    Map.of("entry", 2, "status", "OK", "reason", ""));
        }
    }

    @Test
    @Tag("tools")
    void aSilentAddressIsAFindingInJson() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").start()) {
            String address = "127.0.0.1(" + silent.getLocalPort() + ")";

            CommandRun run = CommandRun.of("doctor", "--json", "--property=addressTimeout=10",
                    "--address=" + address + ",127.0.0.1(" + mq.port() + ")");

            assertThat(new JSONObject(run.out()).getJSONArray("findings").getJSONObject(1).toMap())
                    .containsEntry("status", "WARNING").containsEntry("subject", "address " + address);
            assertThat(run.exitCode()).as(run.toString()).isZero();
        }
    }
}
