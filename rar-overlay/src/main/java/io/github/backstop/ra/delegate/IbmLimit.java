// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.jakarta.jms.MQQueue;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.port.settings.PropertyDefinition;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ActivationSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the BOTHRESH at which the client inside IBM's adapter moves a message by itself. */
final class IbmLimit {
    private IbmLimit() { }

    /** Connects as the activation specification would. Returns empty for BOTHRESH(0). */
    static Optional<ProviderLimit> of(ActivationSpec spec, String queue) throws JMSException, MQException {
        String name = new MQQueue(queue).getBaseQueueName();
        MQQueueManager connection = new MqConnector(connectionProperties(spec)).baseConnection();
        try {
            int threshold = QueueInquiry.rule(connection, name).threshold();
            return threshold <= 0 ? Optional.empty() : Optional.of(new ProviderLimit(threshold,
                    "BOTHRESH(" + threshold + ")", "BOTHRESH(0) on " + name, ProviderLimit.Source.BROKER));
        } finally {
            connection.disconnect();
        }
    }

    private static Map<String, String> connectionProperties(ActivationSpec spec) throws JMSException {
        BeanProperties properties = new BeanProperties(spec, "");
        if (properties.find(AdapterProperties.CONNECTION_FACTORY_LOOKUP.name()).isPresent()) {
            throw new JMSException("the connection is defined by connectionFactoryLookup");
        }
        BeanProperties defaults = properties.defaults();
        Map<String, String> values = new HashMap<>();
        for (PropertyDefinition<?> property : ConnectionProperties.TABLE) {
            properties.find(property.name()).filter(value -> !value.equals(defaults.get(property.name())))
                    .ifPresent(value -> values.put(property.name(), value));
        }
        return values;
    }
}
