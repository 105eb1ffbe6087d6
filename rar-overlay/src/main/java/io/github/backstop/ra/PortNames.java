// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.BeanName;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.support.StateDirectory;
import io.github.backstop.runtime.retention.StateFile;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Names a bean's port, and finds the state saved under that name. */
final class PortNames {
    private PortNames() { }

    static BeanName bean(MessageEndpointFactory factory) {
        return new BeanName(factory, factory.getActivationName(), factory.getEndpointClass());
    }

    static String of(MessageEndpointFactory factory, String bean, ActivationConfig config, List<String> taken) {
        if (!config.listenerPort().isBlank()) {
            return config.listenerPort();
        }
        if (bean(factory).isAnonymous()) {
            throw InvalidPropertyException.because(PortProperties.LISTENER_PORT.name(), "",
                    "a name is required, as the server names neither activation nor bean");
        }
        String name = bean;
        // only on a version of WildFly whose beans SiblingBeans cannot tell apart
        for (int n = 1; bean(factory).isGeneric() && taken.contains(name); n++) {
            name = bean + "/" + config.destination() + (n == 1 ? "" : "/" + n);
        }
        return name;
    }

    static Path crashNotes(ActivationConfig config, String port) {
        String name = URLEncoder.encode(port, StandardCharsets.UTF_8).replace("*", "%2A");
        return directory(config).resolve("deliveries").resolve(name.substring(0, Math.min(name.length(), 100)) + "-"
                        + Integer.toHexString(port.hashCode()));
    }

    static Path directory(ActivationConfig config) {
        return config.stateDirectory().orElseGet(() -> StateDirectory.ofServer(System.getProperties()));
    }

    /** The first release named an unnamed port on WildFly after the activation, and saved its state under that. */
    static StateFile stateFile(MessageEndpointFactory factory, ActivationConfig config, String port) {
        if (config.stateDirectory().isPresent() && config.listenerPort().isBlank() && bean(factory).isGeneric()) {
            new StateFile(directory(config), bean(factory).text()).takeOver(factory.getActivationName());
        }
        return SiblingBeans.of(factory).stateFile(directory(config), port, config.destination());
    }
}
