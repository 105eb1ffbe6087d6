// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.junit5.QueueManagerExtension;
import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest(properties = {"spring.datasource.url=jdbc:h2:mem:orders;MODE=PostgreSQL",
    "backstop.state-directory=${user.dir}/state"})
// Stops the listener before the queue manager ends, so that its port does not try to reconnect.
@DirtiesContext
class OrderListenerTest {

    @RegisterExtension
    static final QueueManagerExtension MQ = QueueManagerExtension.named("QM1").mqscResource("/orders.mqsc");

    @AutoClose
    static final Prices PRICES = new Prices();

    private final JmsTemplate jms;

    OrderListenerTest(@Autowired ConnectionFactory connectionFactory) {
        jms = new JmsTemplate(connectionFactory);
        jms.setReceiveTimeout(30_000);
    }

    @DynamicPropertySource
    static void connectionName(DynamicPropertyRegistry properties) {
        properties.add("mq.connection-name", () -> "127.0.0.1(" + MQ.queueManager().port() + ")");
        properties.add("prices.url", PRICES::url);
    }

    @Test
    void confirmsAnOrder() {
        jms.convertAndSend("ORDERS", "42");

        assertThat(jms.receiveAndConvert("CONFIRMATIONS")).isEqualTo("confirmed 42");
    }

    @Test
    void aPoisonMessageEndsOnTheBackoutQueue() {
        jms.convertAndSend("ORDERS", "forty-two");

        assertThat(jms.receiveAndConvert("ORDERS.BACKOUT")).isEqualTo("forty-two");
    }
}
