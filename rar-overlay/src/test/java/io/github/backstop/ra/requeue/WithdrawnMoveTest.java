// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.Mover;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("client")
class WithdrawnMoveTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPutBackLeavesOneMessageAndResetsItsCountOnlyIfItCommits(boolean commits) throws MQException {
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q1)").start()) {
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setHostName("127.0.0.1");
            adapter.setPort(String.valueOf(queueManager.port()));
            MQQueueManager connection = new MqConnections(ConnectionSettings.of(adapter, null)).baseConnection();
            try (QueueCursor cursor = QueueCursor.open(connection, "Q1", QueueCursor.INPUT);
                    Mover mover = new Mover(connection, cursor)) {
                MQMessage message = new MQMessage();
                connection.put("Q1", message);
                assertThat(cursor.next(message.messageId, 0, 0)).isPresent();

                MoveResult result = mover.moveIf(Target.local("Q1"), () -> commits);

                assertThat(result).isEqualTo(commits ? new MoveResult.Moved() : new MoveResult.Gone());
                assertThat(queueManager.queue("Q1").isSettledAt(1)).isTrue();
                cursor.rewind();
                assertThat(cursor.next(message.messageId, 0, 0).orElseThrow().backoutCount).isEqualTo(commits ? 0 : 1);
            } finally {
                connection.disconnect();
            }
        }
    }
}
