// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import io.github.backstop.it.brokers.JmsBroker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * How a provider is wrapped: its broker, its own adapter in the server, and the connection factory of that.
 *
 * @param delegate         activation properties of a port that wraps it
 * @param activation       the wrapped adapter's own activation properties
 * @param plain            activation properties of a bean that the adapter itself delivers to
 */
record Provider(JmsBroker broker, ProviderAdapter adapter, Map<String, String> delegate,
                Map<String, String> activation, Map<String, String> plain) {

    /** JNDI name of a connection factory that takes part in no transaction. */
    String factoryWithoutXa() {
        return "jms/backstop/without-xa/" + adapter.name();
    }

    /** JNDI name of its connection factory. */
    String factory() {
        return "jms/backstop/" + adapter.name();
    }

    /** Call this before the deployment, while no other client uses the queues. */
    void defineQueues(List<PortSpec> ports, List<PlainBean> beans) {
        for (PortSpec port : ports) {
            Map<String, String> settings = port.activation();
            String input = "jakarta.jms.Queue".equals(settings.get("destinationType")) ? settings.get("destination")
                    : null;
            Stream.of(input, settings.get("backoutRequeueQueue"), settings.get("deadLetterQueue"))
                    .filter(Objects::nonNull).forEach(broker::define);
        }
        for (PlainBean bean : beans) {
            // by convention, as an annotation may name them
            Stream.of(bean.queue(), bean.queue() + ".BOQ", bean.queue() + ".DLQ").forEach(broker::define);
        }
    }
}
