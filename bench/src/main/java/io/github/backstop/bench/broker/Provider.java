// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.broker;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;

/** Who is compared. */
public enum Provider {
    BACKSTOP {
        @Override
        public Broker start(int queues) {
            return BackstopBroker.start(queues);
        }

        @Override
        public ConnectionFactory client(int port, Manner manner) throws JMSException {
            return BackstopBroker.client(port);
        }
    },
    ACTIVEMQ {
        @Override
        public Broker start(int queues) throws Exception {
            return ActiveMqBroker.start();
        }

        @Override
        public ConnectionFactory client(int port, Manner manner) {
            return ActiveMqBroker.client(port, manner);
        }
    };

    /** Queues are named with this and a number from 0. */
    public static final String QUEUE_PREFIX = "BENCH.";

    /** @param queues how many there are at once, for who does not make them by themselves */
    public abstract Broker start(int queues) throws Exception;

    public abstract ConnectionFactory client(int port, Manner manner) throws JMSException;
}
