// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.requeue.jms.FakeProvider;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Beans of one class have one guard, and their copies of a publication have one id. */
@BackoutPolicy(backoutThreshold = 2, backoutRequeueQueue = "BOQ", requeueConnectionFactory = "jms/Requeue")
class PublicationsTest {

    private static final Topic PRICES = () -> "prices";

    private final BackoutGuard guard = new BackoutGuard("Reader",
            BackoutSettings.of(PublicationsTest.class.getAnnotation(BackoutPolicy.class), new FakeContext()));

    @Test
    void copiesThatAreDeliveredAtOnceAllReachTheirBeans() throws JMSException {
        for (int subscriber = 0; subscriber < 5; subscriber++) {
            assertThat(guard.isPoison(guard.begin(copy(1)))).isFalse();
        }
    }

    @Test
    void eachSubscriberGetsAllItsTries() throws JMSException {
        failOn(copy(1));
        failOn(copy(2));
        failOn(copy(1));
        failOn(copy(2));

        assertThat(guard.isPoison(guard.begin(copy(3)))).isTrue();
    }

    @Test
    void callsThatAnAdapterRepeatsWithoutTheProviderCount() throws JMSException {
        Message repeated = copy(1);
        failOn(repeated);
        failOn(repeated);

        assertThat(guard.isPoison(guard.begin(repeated))).isTrue();
    }

    private void failOn(Message message) throws JMSException {
        BackoutGuard.Delivery delivery = guard.begin(message);
        assertThat(guard.isPoison(delivery)).isFalse();
        guard.failed(delivery, new IllegalStateException("no such price"));
    }

    private static Message copy(int deliveryCount) {
        return FakeProvider.message(Map.of("JMSMessageID", "ID:1", "JMSDestination", PRICES,
                "JMSXDeliveryCount", deliveryCount));
    }
}
