// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.lang.annotation.Annotation;

/** Reads the setting that makes Payara recover after a crash. It is off by default, and no standard API shows it. */
final class PayaraRecovery {
    private PayaraRecovery() { }

    /** Returns false on other servers, and if the setting cannot be read. */
    static boolean isOff() {
        try {
            Object services = Class.forName("org.glassfish.internal.api.Globals").getMethod("getDefaultHabitat")
                    .invoke(null);
            Class<?> configType = Class.forName("com.sun.enterprise.config.serverbeans.Config");
            Class<?> serviceType = Class.forName("com.sun.enterprise.transaction.config.TransactionService");
            Object config = Class.forName("org.glassfish.hk2.api.ServiceLocator")
                    .getMethod("getService", Class.class, String.class, Annotation[].class)
                    .invoke(services, configType, "default-instance-name", new Annotation[0]);
            Object service = configType.getMethod("getExtensionByType", Class.class).invoke(config, serviceType);
            return !Boolean.parseBoolean((String) serviceType.getMethod("getAutomaticRecovery").invoke(service));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            return false;
        }
    }
}
