// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.config.SubscriptionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.SourceQueue;
import jakarta.jms.Connection;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The race of KeepAliveRace cannot be provoked, so its exception is planted in a real connection. */
class SubscribersFirstSessionTest {
    private final AtomicBoolean raced = new AtomicBoolean();

    @Test
    void theSubscriptionsQueueIsFoundAlthoughTheSessionLosesTheRace() throws Exception {
        SubscriptionSettings news = new SubscriptionSettings("news", true, true, "shop");
        PortTopic topic = new PortTopic(MqConnections.topic("news"), news, new SourceQueue("port", "QM1", news),
                Optional.empty());
        try (Site site = new Site("DEFINE QLOCAL(Q1)")) {
            MqConnections connections = new MqConnections(ConnectionSettings.of(site.adapter(), null));
            MessageSource source = new MessageSource("port", "bean", connections, topic, null, false, null, null,
                    new Succession(site.time()));
            try (Connection connection = losingOnce(connections.connection())) {
                assertThat(ManagedQueue.subscribe(source, connection).name()).startsWith("SYSTEM.MANAGED.DURABLE.");
            }
        }
        assertThat(raced).isTrue();
    }

    private Connection losingOnce(Connection real) {
        return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("createSession") && !raced.getAndSet(true)) {
                        NullPointerException lost = new NullPointerException();
                        lost.setStackTrace(new StackTraceElement[] {new StackTraceElement(
                                "com.ibm.mq.jmqi.remote.api.JmsConnectionKeepAliveThread", "register", null, -1)});
                        throw lost;
                    }
                    return method.invoke(real, arguments);
                });
    }
}
