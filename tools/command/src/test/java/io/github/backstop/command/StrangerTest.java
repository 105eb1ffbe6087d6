// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.KeptDir;
import io.github.backstop.testing.Stranger;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue manager whose certificate a public authority has signed for another name. */
@Tag("slow")
class StrangerTest {
    @KeptDir
    Path directory;

    @Test
    void putRefusesItByCipherAndByTableUntilTheStoreIsTheCompanysOwn() throws Exception {
        Stranger stranger = Stranger.in(directory);
        Properties before = (Properties) System.getProperties().clone();
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1")
                .keyStore(stranger.keyStore(), Stranger.PASSWORD).mqsc(Stranger.MQSC + "DEFINE QLOCAL(Q)").start()) {
            String[] byCipher = {"put", "Q", "text", "--address=127.0.0.1(" + mq.port() + ")", "--channel=TLS",
                "--cipher=" + Stranger.CIPHER};
            String[] byTable = {"put", "Q", "text", "--queue-manager=QM1", "--property=ccdtURL=" + ClientChannelTable
                    .of(ClientChannel.to(mq).by("TLS").secured(Stranger.CIPHER)).write(directory.resolve("ccdt.json"))};
            System.setProperty("javax.net.ssl.trustStore", stranger.publicStore().toString());
            System.setProperty("javax.net.ssl.trustStorePassword", Stranger.PASSWORD);

            assertRefused(CommandRun.of(byCipher), "Set sslPeerName");
            assertRefused(CommandRun.of(byTable), "channel TLS in table", "certificatePeerName");
            assertThat(mq.queue("Q").depth()).isZero();

            System.setProperty("javax.net.ssl.trustStore", stranger.companyStore().toString());
            assertThat(CommandRun.of(byCipher).exitCode()).isZero();
            assertThat(CommandRun.of(byTable).exitCode()).isZero();
            assertThat(mq.queue("Q").depth()).isEqualTo(2);
        } finally {
            System.setProperties(before);
        }
    }

    private static void assertRefused(CommandRun run, String... words) {
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("trusts a public authority").contains(words);
    }
}
