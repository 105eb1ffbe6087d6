// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jms.core.JmsTemplate;

class RestartTest {

    @Test
    void aPersistentMessageSurvivesARestart(@TempDir Path store) throws JMSException {
        EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1").developerDefaults().store(store);
        try (EmbeddedQueueManager first = builder.start()) {
            jms(first).convertAndSend("DEV.QUEUE.1", "42");
        }
        try (EmbeddedQueueManager second = builder.start()) {
            assertThat(jms(second).receiveAndConvert("DEV.QUEUE.1")).isEqualTo("42");
        }
    }

    private static JmsTemplate jms(EmbeddedQueueManager queueManager) throws JMSException {
        JmsTemplate jms = new JmsTemplate(new OrdersApplication()
                .connectionFactory("127.0.0.1(" + queueManager.port() + ")", "DEV.APP.SVRCONN"));
        jms.setReceiveTimeout(30_000);
        return jms;
    }
}
