// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.platform.Product;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.check.DroppedProperties;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.runtime.SettingsStore;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Knows for each server what puts a changed setting of a port in force. */
final class SettingsStores {

    private SettingsStores() { }

    /** @param saved reads the settings with the port's administered object as it is now */
    static SettingsStore of(ActivationConfig config, Supplier<PortSettings> saved) {
        String object = config.listenerPortJndi();
        Product server = Product.server(System.getProperties()).orElse(Product.PAYARA);
        if (config.isHosted()) {
            return SettingsStore.APPLICATION;
        } else if (object.isBlank()) {
            return new SettingsStore(Optional.empty(), () -> false, server == Product.LIBERTY
                    ? "Liberty applies a change of the jmsActivationSpec in server.xml by itself. After a change of "
                            + "the bean's annotations, deploy the application again."
                    : "Change the bean's activation properties, then deploy the application again.");
        }
        BooleanSupplier showsChanges = () -> server == Product.PAYARA || WildFlyPortObjects.showsChangesOf(object);
        return new SettingsStore(Optional.of(saved), showsChanges, "Change " + object + switch (server) {
            case WILDFLY -> " in WildFly's configuration, then apply it. If the change is not shown, reload.";
            case LIBERTY -> " in server.xml. Liberty applies that by itself, and restarts the application.";
            default -> " in the server's configuration, then apply it.";
        }, () -> server == Product.PAYARA ? DroppedProperties.ofObject(object) : "");
    }
}
