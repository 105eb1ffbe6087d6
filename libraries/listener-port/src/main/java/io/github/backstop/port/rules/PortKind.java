// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import java.util.Map;

/**
 * Where a port's messages come from.
 *
 * @param nonAsf whether its sessions receive by themselves, without a connection consumer
 * @param shared whether several consumers may share its subscription
 * @param hosted whether it runs without a server, where a subscriber has no connection consumer either
 */
public record PortKind(Source source, boolean nonAsf, boolean shared, boolean hosted) {

    public static final String IBM_ADAPTER_CLASS = "com.ibm.mq.jakarta.connector.ResourceAdapterImpl";

    /** The first three are Backstop's own consumers on IBM MQ. The last has a connection of the port beside it. */
    public enum Source { QUEUE, DURABLE_SUBSCRIPTION, NON_DURABLE_SUBSCRIPTION, WRAPPED_ADAPTER, IBM_ADAPTER }

    /** @param activation the properties of an activation specification */
    public static PortKind of(Map<String, String> activation, boolean hosted) {
        String adapter = activation.getOrDefault("delegateClass", "");
        boolean durable = "Durable".equalsIgnoreCase(activation.get("subscriptionDurability"));
        Source source = Source.QUEUE;
        if (!adapter.isBlank()) {
            source = adapter.equals(IBM_ADAPTER_CLASS) ? Source.IBM_ADAPTER : Source.WRAPPED_ADAPTER;
        } else if (activation.getOrDefault("destinationType", "").endsWith("Topic")) {
            source = durable ? Source.DURABLE_SUBSCRIPTION : Source.NON_DURABLE_SUBSCRIPTION;
        }
        // clientId is optional for a bean (JMS table 13-1), and only a shared durable subscription can do without one
        boolean shared = Boolean.parseBoolean(activation.get("sharedSubscription"))
                || (durable && activation.getOrDefault("clientId", "").isBlank());
        return new PortKind(source, !activation.getOrDefault("nonASFTimeout", "").matches("0*"), shared, hosted);
    }

    /** Returns whether each further session would have a subscription of its own. */
    public boolean needsOneSession() {
        return isTopic() && !shared && (nonAsf || hosted);
    }

    /** Returns which messages such a port's consumer can get. */
    public PortMode.Access access(PortSettings settings) {
        if (isQueue()) {
            return PortMode.Access.ANY;
        }
        return source == Source.IBM_ADAPTER || (isTopic() && PortMode.requested(settings).isTimed())
                ? PortMode.Access.ANY_IN_PAUSE : PortMode.Access.NEXT;
    }

    boolean isQueue() {
        return source == Source.QUEUE;
    }

    public boolean isWrapped() {
        return movesByJms() || source == Source.IBM_ADAPTER;
    }

    /** Returns whether the port can ask no queue for BOTHRESH and BOQNAME. */
    boolean movesByJms() {
        return source == Source.WRAPPED_ADAPTER;
    }

    public boolean isTopic() {
        return !isQueue() && !isWrapped();
    }
}
