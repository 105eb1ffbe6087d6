// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ClientTest
class RemoteSubscriptionTest {

    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
    private final RunningQueueManager running = new RunningQueueManager(mq);

    @AfterEach
    void stop() {
        mq.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEST(REMOTE)", "DEST(ALIAS)", "DEST(COPY) DESTQMGR(ARCHIVE)"})
    void publicationsGoToTheTransmissionQueueOrElseToTheDeadLetterQueue(String destination) throws Exception {
        mq.mqsc("""
                ALTER QMGR DEADQ(Q)
                DEFINE QLOCAL(ARCHIVE) USAGE(XMITQ) MAXDEPTH(1)
                DEFINE QREMOTE(REMOTE) RNAME(COPY) RQMNAME(ARCHIVE)
                DEFINE QALIAS(ALIAS) TARGET(REMOTE)
                DEFINE SUB(S) TOPICSTR('claims') %s
                ALTER SUB(S) USERDATA('changed')
                """.formatted(destination));
        try (JMSContext context = new JmsClient(running).context()) {
            context.createProducer().send(context.createTopic("claims"), "first")
                    .send(context.createTopic("claims"), "second");
        }

        assertThat(data("ARCHIVE")).startsWith("XQH ").containsPattern("COPY +ARCHIVE").endsWith("first");
        assertThat(data("Q")).startsWith("DLH ").doesNotContain("XQH").endsWith("second");
        assertThat(Mqsc.answer(mq, "DISPLAY SUB(S)")).contains(destination.split(" "));
    }

    private String data(String queue) {
        return new String(mq.queue(queue).browse().get(0).data(), StandardCharsets.ISO_8859_1);
    }
}
