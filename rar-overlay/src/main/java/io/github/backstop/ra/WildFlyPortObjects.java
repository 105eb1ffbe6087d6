// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.Spelling;
import io.github.backstop.platform.Product;
import io.github.backstop.platform.WildFlyAdminObjects;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.config.PropertyBean;
import java.beans.Introspector;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives a port what is saved in WildFly's configuration, so that Apply and a new port need no reload. */
final class WildFlyPortObjects {
    private static final Set<String> CLASSES = Set.of(ListenerPortSettings.class.getName(),
            BackstopListenerPort.class.getName());

    /** Another server may not have made its MBean server yet. */
    private static final class Model {
        static final WildFlyAdminObjects OBJECTS = new WildFlyAdminObjects(ManagementFactory.getPlatformMBeanServer());
    }

    private WildFlyPortObjects() { }

    static boolean isHost() {
        return Product.server(System.getProperties()).equals(Optional.of(Product.WILDFLY));
    }

    /**
     * Returns empty on other servers, and where only the object in JNDI has the values.
     *
     * @throws InvalidPropertyException if a value cannot be read
     */
    static Optional<PropertyBean> saved(String jndi) {
        if (!isHost()) {
            return Optional.empty();
        }
        try {
            return Model.OBJECTS.find(jndi).filter(object -> CLASSES.contains(object.className()))
                    .map(object -> bean(object.properties()));
        } catch (IllegalStateException e) {
            throw InvalidPropertyException.because(AdapterProperties.LISTENER_PORT_JNDI.name(), jndi,
                    Sentence.ofException(e.getMessage(), e).between("WildFly cannot resolve one of its values: ", ""));
        }
    }

    static boolean showsChangesOf(String jndi) {
        return isHost() && Model.OBJECTS.find(jndi).isPresent();
    }

    /** WildFly finds a setter whatever the case of the first letter. */
    private static PropertyBean bean(Map<String, String> properties) {
        PropertyBean bean = new ListenerPortSettings();
        properties.forEach((spelling, value) -> {
            String name = Introspector.decapitalize(spelling);
            if (!value.isBlank() || AdapterProperties.PORT_OBJECT.find(name).isEmpty()) {
                bean.giveAll(Map.of(name, value));
            }
        });
        return bean;
    }

    /** WildFly saves any name, and fails over it only when it next starts the adapter. The value may be a password. */
    static void requireKnownNames(Map<String, String> values) {
        for (String name : values.keySet()) {
            if (AdapterProperties.PORT_OBJECT.find(name).isEmpty()) {
                throw InvalidPropertyException.because(name, "...", "WildFly will not start the adapter again until "
                        + "you remove it, as a port has no such property"
                        + Spelling.hint(name, AdapterProperties.PORT_OBJECT.names()));
            }
        }
    }
}
