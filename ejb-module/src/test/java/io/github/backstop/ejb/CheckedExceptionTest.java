// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.requeue.jms.FakeProvider;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The interceptor changes an exception only where the server would wrongly commit after it. */
class CheckedExceptionTest {
    private static final String PAYARA_INSTANCE = "com.sun.aas.instanceName";

    @BackoutPolicy(backoutThreshold = 2, backoutRequeueQueue = "BOQ", requeueConnectionFactory = "jms/Requeue")
    private static final class Listener implements MessageListener {
        @Override
        public void onMessage(Message message) { }
    }

    @ApplicationException
    private static final class Declined extends Exception { }

    @AfterEach
    void leavePayara() {
        System.clearProperty(PAYARA_INSTANCE);
    }

    @Test
    void onPayaraACheckedExceptionBecomesASystemException() {
        System.setProperty(PAYARA_INSTANCE, "server");
        IOException failure = new IOException("no file");

        assertThat(thrownFor(failure)).isInstanceOf(EJBException.class).cause().isSameAs(failure);
    }

    @Test
    void onPayaraApplicationExceptionsAndUncheckedOnesPassUnchanged() {
        System.setProperty(PAYARA_INSTANCE, "server");

        for (Exception failure : List.of(new Declined(), new IllegalStateException())) {
            assertThat(thrownFor(failure)).isSameAs(failure);
        }
    }

    @Test
    void anotherServerJudgesACheckedExceptionItself() {
        IOException failure = new IOException("no file");

        assertThat(thrownFor(failure)).isSameAs(failure);
    }

    private static Throwable thrownFor(Exception failure) {
        Message message = FakeProvider.message(
                Map.of("text", "body", "JMSMessageID", "ID:" + UUID.randomUUID(), "JMSXDeliveryCount", 1));
        BackoutInterceptor interceptor = new BackoutInterceptor(new FakeContext());
        return catchThrowable(() -> interceptor.guard(new BeanCall(new Listener(), message, failure)));
    }
}
