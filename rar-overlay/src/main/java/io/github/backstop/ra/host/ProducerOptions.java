// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;

/** The values of a producer's setters. */
record ProducerOptions(int deliveryMode, int priority, long timeToLive, long deliveryDelay, boolean withoutId,
                       boolean withoutTimestamp) {

    static ProducerOptions of(MessageProducer producer) throws JMSException {
        return new ProducerOptions(producer.getDeliveryMode(), producer.getPriority(), producer.getTimeToLive(),
                producer.getDeliveryDelay(), producer.getDisableMessageID(), producer.getDisableMessageTimestamp());
    }

    void applyTo(MessageProducer producer) throws JMSException {
        producer.setDeliveryMode(deliveryMode);
        producer.setPriority(priority);
        producer.setTimeToLive(timeToLive);
        producer.setDeliveryDelay(deliveryDelay);
        producer.setDisableMessageID(withoutId);
        producer.setDisableMessageTimestamp(withoutTimestamp);
    }
}
