// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.MQException;
import io.github.backstop.common.property.InvalidPropertyException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Keeps Spring's container from deleting the backlog of a durable listener that has no port. After a refusal the
 * container retries, as after any failure to subscribe. Thread safe.
 */
final class GuardedSubscription {
    interface Subscribe {
        MessageConsumer call() throws JMSException;
    }

    private final PortContainer container;
    private final ListenerPorts ports;
    /** A container without a cache subscribes for each message, so only a change or a failure asks again. */
    private volatile List<Object> opened; // null until then
    private boolean logged; // guarded by this

    GuardedSubscription(PortContainer container, ListenerPorts ports) {
        this.container = container;
        this.ports = ports;
    }

    /** Another instance may have changed the subscription since this one had it open. */
    void forget() {
        opened = null;
    }

    /** @throws InvalidPropertyException if subscribing would delete publications that wait */
    MessageConsumer open(Subscribe subscribe) throws JMSException {
        List<Object> terms = Arrays.asList(container.getDestination(), container.getDestinationName(),
                container.getMessageSelector(), container.getSubscriptionName());
        if (!terms.equals(opened)) {
            synchronized (this) { // or the question would stand in the way of the listener's other consumers
                if (!terms.equals(opened)) {
                    requireNoLoss();
                    MessageConsumer first = subscribe.call();
                    opened = terms;
                    logged = false;
                    return first;
                }
            }
        }
        return subscribe.call();
    }

    private void requireNoLoss() throws JMSException {
        Optional<PortPlan> plan = PortPlan.ofSubscription(container, ports);
        try {
            if (plan.isPresent()) {
                ports.host().requireNoLoss(plan.get().factory(), plan.get().properties());
            }
        } catch (InvalidPropertyException refusal) {
            if (!logged) {
                SpringMessages.KEEPS_BACKLOG.log(container.listenerName(), refusal.getMessage());
            }
            logged = true;
            throw refusal;
        } catch (MQException inUse) {
            throw JmsFailures.of("the subscription " + container.getSubscriptionName() + " is in use", inUse);
        }
    }
}
