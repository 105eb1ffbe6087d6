// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.DatabaseVendor;
import io.github.backstop.description.application.DriverClass;
import java.util.Map;
import java.util.Optional;

/** Gives a driver the timeouts that it lacks. Without them, a silent network holds a delivery for ever. */
public final class DriverTimeouts {
    private static final String ORACLE_PROPERTIES = "connectionProperties";

    private final DatabaseVendor vendor;
    private final DriverClass driver;
    private final Map<String, String> properties;
    private final Map<String, Placeholder> secrets;

    /** @param properties of the driver, which this class changes */
    public DriverTimeouts(DatabaseVendor vendor, DriverClass driver, Map<String, String> properties,
                          Map<String, Placeholder> secrets) {
        this.vendor = vendor;
        this.driver = driver;
        this.properties = properties;
        this.secrets = secrets;
    }

    /** Adds one of {@link DatabaseVendor#timeouts()}. Returns false if the driver has no place for it. */
    public boolean put(String timeout) {
        String[] pair = timeout.split("=", 2);
        Optional<String> url = key("url");
        if (vendor == DatabaseVendor.MARIADB || (vendor == DatabaseVendor.MYSQL && url.isPresent())) {
            url.ifPresent(name -> properties.compute(name, (same, old) ->
                    old + (old.contains("?") ? "&" : "?") + timeout));
            return url.isPresent();
        }
        boolean nested = pair[0].contains(".");
        String name = nested ? ORACLE_PROPERTIES : pair[0];
        if (secrets.containsKey(name) || (driver.isRead() && !driver.isKnownToHave(name))) {
            return false;
        }
        if (nested) {
            properties.merge(name, timeout, (old, added) -> old.replaceFirst(";?\\s*$", ";") + added);
        } else {
            properties.put(key(name).orElse(name), pair[1]);
        }
        return true;
    }

    private Optional<String> key(String name) {
        return properties.keySet().stream().filter(name::equalsIgnoreCase).findFirst();
    }
}
