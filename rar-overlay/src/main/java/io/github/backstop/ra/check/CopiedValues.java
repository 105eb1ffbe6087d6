// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.check;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Rule;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.LibertyServer;
import io.github.backstop.ra.config.LoginProperties;
import jakarta.resource.spi.BootstrapContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Liberty copies the adapter's values to each connection factory and port object, where they override a bean's own.
 * They cannot be told from values that were repeated on purpose, so they stay in force. A bean that names another queue
 * manager is refused, and other conflicts are reported.
 *
 * @param adapter the adapter's values, with its secrets
 */
public record CopiedValues(String bean, ActivationConfig config, Map<String, String> adapter, BootstrapContext server) {
    private static final List<PropertyDefinition<?>> ADDRESS = List.of(AdapterProperties.QUEUE_MANAGER,
            AdapterProperties.HOST_NAME, AdapterProperties.PORT, AdapterProperties.CONNECTION_NAME_LIST,
            AdapterProperties.CCDT_URL);

    /** For a bean that Backstop itself delivers to. Only an activation asks: recovery must reach the branches. */
    public void refuseAnotherAddress() {
        if (!LibertyServer.isHost()) {
            return;
        }
        Map<String, String> connection = config.connection().properties();
        for (PropertyDefinition<?> property : ADDRESS) {
            if (isOverridden(property, connection)) {
                throw InvalidPropertyException.because(property.name(),
                        property.show(config.given(property).orElseThrow()), "Liberty copies the values of "
                                + adapterName() + " to " + factory() + ", which overrides the bean. Set it on a "
                                + "connection factory that only this port names, or remove it from the bean");
            }
        }
    }

    public List<Finding> findings(String subject, PortSettings settings) {
        List<Finding> found = new ArrayList<>();
        if (!LibertyServer.isHost()) {
            return found;
        }
        if (isOverridden(PortProperties.PROFILE, settings.asMap())) {
            found.add(finding(subject, PortProperties.PROFILE, config.listenerPortJndi(), config.listenerPortJndi()));
        }
        if (config.delegate().isEmpty()) {
            Map<String, String> connection = config.connection().properties();
            for (PropertyDefinition<?> property : AdapterProperties.CONNECTION) {
                // a conflict of clientId is refused
                if (!property.equals(AdapterProperties.CLIENT_ID) && isOverridden(property, connection)) {
                    found.add(finding(subject, property, factory(), "a connection factory that only this port names"));
                }
            }
        }
        return found;
    }

    private boolean isOverridden(PropertyDefinition<?> property, Map<String, String> inForce) {
        Optional<Object> own = config.given(property).map(property::parse);
        if (own.isEmpty() || own.equals(value(property, adapter)) || own.equals(value(property, inForce))) {
            return false;
        }
        return isCopy(property, inForce)
                || LoginProperties.replacing(property.name()).stream().anyMatch(other -> isCopy(other, inForce));
    }

    private boolean isCopy(PropertyDefinition<?> property, Map<String, String> inForce) {
        return adapter.containsKey(property.name()) && value(property, adapter).equals(value(property, inForce));
    }

    private static Optional<Object> value(PropertyDefinition<?> property, Map<String, String> values) {
        return Optional.ofNullable(values.get(property.name())).filter(text -> !text.isBlank()).map(property::parse);
    }

    /** Quotes no value, as it may be a secret. */
    private Finding finding(String subject, PropertyDefinition<?> property, String object, String rightPlace) {
        return Rule.BEAN_VALUE_OVERRIDDEN.of(subject, "the " + property.name() + " of bean " + bean + " is not active, "
                + "because Liberty copies the values of " + adapterName() + " to " + object + ", which overrides the "
                + "bean", "set " + property.name() + " on " + rightPlace + ", or remove it from the bean");
    }

    private String factory() {
        return config.inForce().stream()
                .filter(setting -> setting.name().equals(AdapterProperties.CONNECTION_FACTORY_LOOKUP.name()))
                .map(SettingInForce::value).collect(Collectors.joining());
    }

    private String adapterName() {
        try {
            return "adapter " + server.getClass().getMethod("getResourceAdapterName").invoke(server);
        } catch (ReflectiveOperationException notOffered) {
            return "its adapter";
        }
    }

    @Override
    public String toString() {
        return bean;
    }
}
