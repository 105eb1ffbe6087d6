// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.Destination;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit of work can get what it has put itself. */
@ClientTest
class OwnPutsTest {

    private final EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMessageIsGoneAfterCommitAndAfterRollback(boolean commit, @TempDir Path store) throws Exception {
        try (EmbeddedQueueManager mq = builder.store(store).start();
                JmsClient client = new JmsClient(new RunningQueueManager(mq))) {
            Session session = client.transacted();
            Destination queue = session.createQueue("Q");
            session.createProducer(queue).send(session.createTextMessage("taken"));
            assertThat(client.transacted().createConsumer(queue).receiveNoWait()).isNull();

            MessageConsumer consumer = session.createConsumer(queue);
            assertThat(JmsClient.text(consumer.receive(JmsClient.PATIENCE))).isEqualTo("taken");
            assertThat(consumer.receiveNoWait()).isNull();
            session.createProducer(queue).send(session.createTextMessage("left"));
            if (commit) {
                session.commit();
            } else {
                session.rollback();
            }
            assertThat(mq.queue("Q").depth()).isEqualTo(commit ? 1 : 0);
        }
        try (EmbeddedQueueManager again = builder.start()) {
            assertThat(again.queue("Q").browse()).hasSize(commit ? 1 : 0)
                    .allMatch(message -> new String(message.data(), StandardCharsets.UTF_8).endsWith("left"));
        }
    }

    @Test
    void ownAndCommittedMessagesComeInTheOrderOfTheQueue() throws Exception {
        try (EmbeddedQueueManager mq = builder.start()) {
            MQQueueManager connection =
                    new MQQueueManager("QM1", BaseConnection.properties(new RunningQueueManager(mq)));
            MQQueue queue = connection.accessQueue("Q", CMQC.MQOO_OUTPUT | CMQC.MQOO_INPUT_SHARED);
            for (int priority = 1; priority <= 4; priority++) {
                MQMessage message = new MQMessage();
                message.priority = priority;
                MQPutMessageOptions put = new MQPutMessageOptions();
                put.options = priority % 2 == 0 ? CMQC.MQPMO_SYNCPOINT : CMQC.MQPMO_NO_SYNCPOINT;
                queue.put(message, put);
            }
            for (int priority = 4; priority >= 1; priority--) {
                MQMessage message = new MQMessage();
                MQGetMessageOptions get = new MQGetMessageOptions();
                get.options = CMQC.MQGMO_SYNCPOINT;
                queue.get(message, get);
                assertThat(message.priority).isEqualTo(priority);
            }
            connection.backout();
            connection.disconnect();
            assertThat(mq.queue("Q").browse()).extracting(each -> each.descriptor().priority()).containsExactly(3, 1);
        }
    }
}
