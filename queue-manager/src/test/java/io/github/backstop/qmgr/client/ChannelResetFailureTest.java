// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.StartedWithStore;
import io.github.backstop.qmgr.store.FailingDisk;
import io.github.backstop.qmgr.store.StoreOnDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RESET CHANNEL succeeds only if the new sequence number is stored. The channel is never started. */
class ChannelResetFailureTest {
    private static final String RESET = "RESET CHANNEL(TO.QM2) SEQNUM(101)";

    private final FailingDisk disk = new FailingDisk();
    private EmbeddedQueueManager queueManager;

    @BeforeEach
    void start(@TempDir Path directory) {
        queueManager = StartedWithStore.start("QM1", StoreOnDisk.failing(directory, disk), """
                DEFINE QLOCAL(QM2) USAGE(XMITQ)
                DEFINE CHANNEL(TO.QM2) CHLTYPE(SDR) CONNAME('127.0.0.1') XMITQ(QM2)
                """);
        queueManager.mqsc("RESET CHANNEL(TO.QM2)");
    }

    @AfterEach
    void end() {
        disk.work();
        queueManager.close();
    }

    @Test
    void aWriteThatFailsIsReported() {
        disk.failAfter(0);

        assertThatThrownBy(() -> queueManager.mqsc(RESET))
                .hasMessageContainingAll("AMQ8101E", "channel 'TO.QM2' was not changed");
    }

    @Test
    void aQueueManagerThatHasEndedRefusesIt() {
        queueManager.close();

        assertThatThrownBy(() -> queueManager.mqsc(RESET))
                .hasMessageContainingAll("AMQ8101E", "the queue manager is ending");
    }
}
