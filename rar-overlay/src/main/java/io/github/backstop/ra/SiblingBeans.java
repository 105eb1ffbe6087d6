// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.BeanName;
import io.github.backstop.platform.DeclaredBeans;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.status.FormerNames;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateFile;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The other beans of a bean's class that name no port, and would therefore compete for the name of the class. */
final class SiblingBeans {
    private final BeanName bean;
    private final String ejbName;
    private final Map<String, BackstopActivationSpec> byPort = new TreeMap<>();

    SiblingBeans(BeanName bean, DeclaredBeans declared) {
        this.bean = bean;
        ejbName = declared.own();
        declared.others().forEach((name, properties) -> {
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.giveAll(AdapterProperties.ACTIVATION_SPEC.names().stream()
                    .filter(property -> !properties.getOrDefault(property, "").isBlank())
                    .collect(Collectors.toMap(property -> property, properties::get)));
            spec.setConnectionFactoryLookup(null); // it has no say in the name, and may not be bound yet
            if (!namesItsPort(spec)) {
                byPort.put(FormerNames.successor(bean.text(), name), spec);
            }
        });
    }

    static SiblingBeans of(MessageEndpointFactory factory) {
        BeanName bean = PortNames.bean(factory);
        return new SiblingBeans(bean, DeclaredBeans.of(bean));
    }

    private static boolean namesItsPort(BackstopActivationSpec spec) {
        try {
            return spec.getListenerPort() != null
                    || AdministeredObjects.connection(spec).containsKey(PortProperties.LISTENER_PORT.name());
        } catch (InvalidPropertyException objectMissing) {
            return true; // it cannot run without that object
        }
    }

    /** Returns the name of the bean, with its ejb-name if the class is not enough. */
    String ownName() {
        return byPort.isEmpty() ? bean.text() : FormerNames.successor(bean.text(), ejbName);
    }

    /** Leaves out the numbered names that would need more beans than the class has. */
    List<String> formerNames(String port, String destination) {
        return FormerNames.of(port, ownName(), destination).stream().limit(byPort.size() + 2L).toList();
    }

    /**
     * Returns the port's state file. A file under a former name is first replaced by a copy for each port that may
     * have had that name, so each can then be started for good.
     */
    StateFile stateFile(Path directory, String port, String destination) {
        for (String former : FormerNames.of(port, ownName(), destination)) {
            StateFile shared = new StateFile(directory, former);
            try {
                Optional<LeftState> left = Files.isDirectory(directory) ? shared.read() : Optional.empty();
                if (left.isPresent()) {
                    for (String successor : successors(former, destination)) {
                        inherit(new StateFile(directory, successor), successor, former, left.get());
                    }
                    shared.clear(left.get());
                }
            } catch (IOException e) {
                ConfigurationMessage.STATE_NOT_DIVIDED.log(port, shared, e);
                return shared;
            }
        }
        return new StateFile(directory, port);
    }

    private List<String> successors(String former, String destination) {
        return Stream.concat(Stream.of(ownName()), byPort.keySet().stream()
                .filter(port -> former.equals(bean.text()) || mayRead(byPort.get(port), destination))).toList();
    }

    private static boolean mayRead(BackstopActivationSpec spec, String destination) {
        try {
            return ActivationConfig.of(spec, null, AdministeredObjects.found(spec)).destination().equals(destination);
        } catch (InvalidPropertyException unknown) {
            return true;
        }
    }

    /** On Payara the beans had one port, so a start was meant for all. On WildFly it may have been for another. */
    private void inherit(StateFile own, String port, String former, LeftState left) throws IOException {
        if (!left.isStarted()) {
            own.write(left);
            ConfigurationMessage.STOP_INHERITED.log(port, former);
        } else if (!bean.isGeneric() && own.read().isEmpty()) {
            own.write(left);
        }
    }
}
