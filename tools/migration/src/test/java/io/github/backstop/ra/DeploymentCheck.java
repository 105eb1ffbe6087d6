// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.config.DestinationBean;
import io.github.backstop.ra.config.PropertyBean;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestNaming;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import java.util.HashMap;
import java.util.Map;

/** Runs the adapter's validation of a deployment, and connects to nothing. Each method throws what that refuses. */
public final class DeploymentCheck implements AutoCloseable {
    private static final String LIBERTY = "wlp.install.dir";

    private final TestNaming naming = TestNaming.open();
    private final Map<String, ActivationConfig> ports = new HashMap<>();

    public DeploymentCheck(boolean liberty) {
        if (liberty) {
            System.setProperty(LIBERTY, "wlp");
        }
    }

    public void factory(String jndiName, Map<String, String> properties) throws ResourceException {
        BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
        factory.giveAll(properties);
        naming.bind(jndiName, factory.createConnectionFactory());
        properties.forEach(AdapterProperties.CONNECTION.and(AdapterProperties.FACTORY_ONLY)::get);
        ConnectionSettings.of(factory, null);
    }

    public void destination(String jndiName, boolean topic, Map<String, String> properties) throws JMSException {
        DestinationBean destination = topic ? new BackstopTopic() : new BackstopQueue();
        destination.giveAll(properties);
        naming.bind(jndiName, destination);
        DestinationBean.unwrap((jakarta.jms.Destination) destination);
    }

    public void bean(String portName, PropertyBean port, Map<String, String> portProperties,
                     Map<String, String> activation) {
        port.giveAll(portProperties);
        naming.bind(portName, port);
        BackstopActivationSpec spec = new BackstopActivationSpec();
        Map<String, String> withSetters = new HashMap<>(activation);
        withSetters.entrySet().removeIf(one -> one.getValue().isBlank()
                || AdapterProperties.ACTIVATION_SPEC.find(one.getKey()).isEmpty());
        spec.giveAll(withSetters);
        spec.setClientID(activation.get("clientID"));

        ActivationConfig.of(spec, null).portSettings(Map.of()); // as validate() does, which would also log
        ActivationConfig config = ActivationConfig.of(spec, null, AdministeredObjects.found(spec));
        config.portSettings(Map.of());
        config.requireSameBinding(port.given());
        config.portSettings(port.given());
        ActivationConfig first = ports.putIfAbsent(portName, config);
        if (first != null) {
            config.requireSamePort(first, "the first bean");
        }
    }

    @Override
    public void close() {
        System.clearProperty(LIBERTY);
        naming.close();
    }
}
