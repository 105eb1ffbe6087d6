// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The real race is lost once in thousands of starts, so the exception is planted. */
class KeepAliveRaceTest {
    private static final String KEEP_ALIVE = "com.ibm.mq.jmqi.remote.api.JmsConnectionKeepAliveThread";

    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void aSessionThatLostTheRaceIsOpenedAgain() throws JMSException {
        openSession(KEEP_ALIVE, 1);

        assertThat(calls).hasValue(2);
    }

    @Test
    void aFaultThatLastsIsThrown() {
        assertThatNullPointerException().isThrownBy(() -> openSession(KEEP_ALIVE, 2));
    }

    @Test
    void anotherFaultIsNotRepeated() {
        assertThatNullPointerException().isThrownBy(() -> openSession("shop.SecurityExit", 1));
    }

    private void openSession(String failingClass, int failures) throws JMSException {
        NullPointerException fault = new NullPointerException();
        fault.setStackTrace(new StackTraceElement[] {new StackTraceElement(failingClass, "register", null, -1)});
        RefusedLogins logins = new RefusedLogins();
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start();
                Connection connection = new MqConnector(Map.of("hostName", "127.0.0.1",
                        "port", String.valueOf(queueManager.port())), logins).connection()) {
            MqConnector.session(logins, connection, () -> {
                if (calls.incrementAndGet() <= failures) {
                    throw fault;
                }
                return connection.createSession();
            }).close();
        }
    }
}
