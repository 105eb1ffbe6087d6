// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.JndiLookup;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads IBM's activation specification by its documented property names. It names no class of IBM's. */
final class IbmSpec {
    private static final Set<String> LOGIN =
            Set.of(ConnectionProperties.USER_NAME.name(), ConnectionProperties.PASSWORD.name());
    /** As IBM's manual spells them for a connection factory. */
    private static final Map<String, String> IN_FACTORIES = Map.of(ConnectionProperties.CLIENT_ID.name(), "clientID",
            ConnectionProperties.USER_NAME.name(), "username");

    private final BeanProperties properties;

    IbmSpec(ActivationSpec spec) {
        properties = new BeanProperties(spec, "");
    }

    /** Returns the values that differ from the adapter's defaults, with secrets. */
    Map<String, String> connection() throws NoOwnConnectionException {
        if (factoryName().isPresent()) {
            throw new NoOwnConnectionException("the connection is defined by connectionFactoryLookup");
        }
        return connection(properties);
    }

    /**
     * As {@link #connection()}, but also through connectionFactoryLookup, whose properties IBM prefers. That is good
     * enough for a question, which may go unanswered.
     */
    Map<String, String> connectionForQuestion() throws NoOwnConnectionException {
        Optional<String> name = factoryName();
        if (name.isEmpty()) {
            return connection(properties);
        }
        Map<String, String> values;
        try {
            values = connection(new BeanProperties(managedFactory(name.get()), ""));
        } catch (IllegalAccessException | RuntimeException e) {
            throw new NoOwnConnectionException("the factory " + name.get() + " cannot be read: " + e);
        }
        if (!values.containsKey(ConnectionProperties.USER_NAME.name())) {
            Map<String, String> ofBean = connection(properties);
            ofBean.keySet().retainAll(LOGIN);
            values.putAll(ofBean);
        }
        return values;
    }

    private Optional<String> factoryName() {
        return properties.find(AdapterProperties.CONNECTION_FACTORY_LOOKUP.name());
    }

    /** Every connector's factory keeps the bean that has its properties, because each allocation needs it. */
    private static Object managedFactory(String name) throws IllegalAccessException, NoOwnConnectionException {
        Object factory = JndiLookup.find(AdapterProperties.CONNECTION_FACTORY_LOOKUP, name,
                "a connection factory of IBM's adapter", Object.class);
        for (Class<?> type = factory.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.trySetAccessible() && field.get(factory) instanceof ManagedConnectionFactory managed) {
                    return managed;
                }
            }
        }
        throw new NoOwnConnectionException("the factory " + name + " does not show its properties");
    }

    private static Map<String, String> connection(BeanProperties bean) {
        BeanProperties defaults = bean.defaults();
        Map<String, String> values = new HashMap<>();
        for (PropertyDefinition<?> property : ConnectionProperties.TABLE) {
            String name = property.name();
            bean.find(name).or(() -> bean.find(IN_FACTORIES.getOrDefault(name, name)))
                    .filter(value -> !value.equals(defaults.get(name))).ifPresent(value -> values.put(name, value));
        }
        return values;
    }

    /** Returns null if every message is wanted. */
    String selector() {
        return properties.find(AdapterProperties.MESSAGE_SELECTOR.name()).orElse(null);
    }

    /** Sets a selector, and returns what undoes that. The messages that it leaves out stay on the queue. */
    Runnable select(String selector) {
        Runnable retention = removesUnwantedMessages() ? keepUnwantedMessages() : () -> { };
        Runnable selection = properties.replace(AdapterProperties.MESSAGE_SELECTOR.name(), selector);
        return () -> {
            selection.run();
            retention.run();
        };
    }

    /** IBM's manual writes the value as true or false, and WebSphere as YES or NO. */
    private Runnable keepUnwantedMessages() {
        String name = PortProperties.MESSAGE_RETENTION.name();
        Runnable restore = properties.replace(name, properties.get(name).equalsIgnoreCase("no") ? "YES" : "true");
        if (removesUnwantedMessages()) {
            throw new IllegalStateException("IBM's adapter has ignored a change of " + name);
        }
        return restore;
    }

    /** Returns whether the adapter may throw away the messages that its selector does not match. */
    boolean removesUnwantedMessages() {
        return properties.get(PortProperties.MESSAGE_RETENTION.name()).matches("(?i)false|no");
    }
}
