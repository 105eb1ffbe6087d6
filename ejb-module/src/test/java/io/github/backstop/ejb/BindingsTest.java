// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.requeue.jms.FakeProvider;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Status;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each binding puts an interceptor of its own into the chain, and a default one also wraps every other bean. */
class BindingsTest {
    private final FakeContext context = new FakeContext();
    private final Message message = FakeProvider.message(Map.of("text", "body", "JMSMessageID",
            "ID:" + UUID.randomUUID(), "JMSDeliveryMode", DeliveryMode.PERSISTENT, "JMSPriority", 4,
            "JMSExpiration", 0L, "JMSTimestamp", 7L, "JMSXDeliveryCount", 1));

    @BackoutPolicy(backoutThreshold = 1, backoutRequeueQueue = "BOQ", requeueConnectionFactory = "jms/Requeue")
    private static final class Guarded { }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, true", "3, false"})
    void aGoodMessageReachesTheBeanAtThresholdOne(int bindings, boolean transacted) throws Exception {
        context.transacted = transacted;

        assertThat(call(new Guarded(), bindings, () -> "processed")).isEqualTo("processed");
        assertThat(context.provider.sent).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, true", "3, false"})
    void poisonReachesTheBeanThreeTimesAndIsMovedOnce(int bindings, boolean transacted) throws Exception {
        context.transacted = transacted;
        context.entries.put("backoutThreshold", 3);
        Callable<Object> failing = () -> {
            throw new IllegalStateException("poison");
        };
        for (int delivery = 0; delivery < 3; delivery++) {
            assertThatThrownBy(() -> call(new Guarded(), bindings, failing)).hasMessage("poison");
            context.end(Status.STATUS_ROLLEDBACK);
        }
        call(new Guarded(), bindings, failing);

        assertThat(context.provider.sent).extracting(sent -> sent.get("backstop_failures")).containsExactly(3);
    }

    @Test
    void theBeanMayPassItsMessageToASessionBean() throws Exception {
        assertThat(call(new Guarded(), 1, () -> call(new Object(), 1, () -> "processed"))).isEqualTo("processed");
    }

    @Test
    void aBeanWithoutAnyPolicyGetsItsMessages() throws Exception {
        MessageListener bean = ignored -> { };

        assertThat(call(bean, 1, () -> "processed")).isEqualTo("processed");
    }

    @Test
    void aPolicyThatLacksOnlyItsThresholdIsRefused() {
        context.entries.put("backoutRequeueQueue", "BOQ");

        assertThatThrownBy(() -> call(new Object(), 1, () -> "processed")).hasMessageContaining("backoutThreshold=");
    }

    private Object call(Object bean, int bindings, Callable<Object> method) throws Exception {
        if (bindings == 0) {
            return method.call();
        }
        return new BackoutInterceptor(context).guard((InvocationContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {InvocationContext.class},
                (self, asked, arguments) -> switch (asked.getName()) {
                    case "getTarget" -> bean;
                    case "getParameters" -> new Object[] {message};
                    case "proceed" -> call(bean, bindings - 1, method);
                    default -> throw new UnsupportedOperationException(asked.getName());
                }));
    }
}
