// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.TextMessage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

/** Spring's listener container on a connection factory. */
class SpringListenerTest extends OutboundFixture {
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final List<Throwable> setupFailures = new CopyOnWriteArrayList<>();
    private final DefaultMessageListenerContainer spring = new DefaultMessageListenerContainer() {
        @Override
        protected void handleListenerSetupFailure(Throwable failure, boolean alreadyRecovered) {
            setupFailures.add(failure);
        }
    };

    @BeforeEach
    void configure() {
        queueManager.mqsc("DEFINE QLOCAL(BACKOUT)\nDEFINE QLOCAL(IN) BOTHRESH(3) BOQNAME(BACKOUT)");
        spring.setConnectionFactory(factory);
        spring.setDestinationName("IN");
        spring.setReceiveTimeout(100);
        spring.setErrorHandler(failure -> { });
        spring.setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            seen.add(message.getText());
            send(session, "reply to " + message.getText());
            if (message.getText().equals("poison")) {
                throw new IllegalArgumentException("poison");
            }
        });
    }

    private void start(String... texts) {
        for (String text : texts) {
            new JmsTemplate(factory).convertAndSend("IN", text);
        }
        spring.afterPropertiesSet();
        spring.start();
    }

    @AfterEach
    void shutDown() {
        spring.shutdown();
    }

    @ParameterizedTest(name = "with JmsTransactionManager: {0}")
    @ValueSource(booleans = {false, true})
    void poisonIsDeliveredThreeTimesAndThenMoved(boolean transactionManager) {
        if (transactionManager) {
            spring.setTransactionManager(new JmsTransactionManager(factory));
        } else {
            spring.setSessionTransacted(true);
        }
        start("poison", "good");

        await().until(() -> seen.contains("good") && queueManager.queue("IN").depth() == 0);
        spring.shutdown();
        assertThat(seen).containsExactlyInAnyOrder("poison", "poison", "poison", "good");
        assertThat(new JmsTemplate(factory).receiveAndConvert("BACKOUT")).isEqualTo("poison");
        assertThat(drain()).containsExactly("reply to good");
        assertThat(setupFailures).isEmpty();
    }

    @Test
    void concurrentConsumersShareOneConnection() {
        managed.setApplicationSessions("WEBSPHERE");
        spring.setConcurrentConsumers(3);
        start("good");

        await().until(() -> queueManager.queue("IN").openInputCount() == 3 && !seen.isEmpty());
        spring.shutdown();
        assertThat(drain()).containsExactly("reply to good");
        assertThat(setupFailures).isEmpty();
    }
}
