// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@ClientTest
class ReplyToQueueManagerTest {

    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
    private final RunningQueueManager running = new RunningQueueManager(mq);

    @AfterEach
    void stop() {
        mq.close();
    }

    @Test
    void aDatagramNamesItsQueueManagerButHasNoReplyDestination() throws Exception {
        MQQueueManager connection = new MQQueueManager("QM1", BaseConnection.properties(running));
        connection.put("Q", new MQMessage());
        connection.accessQueue("Q", CMQC.MQOO_OUTPUT).put(new MQMessage());
        connection.disconnect();
        try (JMSContext context = new JmsClient(running).context()) {
            context.createProducer().send(context.createQueue("Q"), "hello");

            assertThat(mq.queue("Q").browse()).extracting(each -> each.descriptor().replyToQueueManager().strip())
                    .containsExactly("QM1", "QM1", "QM1");
            JMSConsumer consumer = context.createConsumer(context.createQueue("Q"));
            for (int i = 0; i < 3; i++) {
                assertThat(consumer.receive(JmsClient.PATIENCE).getJMSReplyTo()).isNull();
            }
        }
    }
}
