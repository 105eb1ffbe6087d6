// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Optional;

/** How Payara has deployed this copy of the adapter. Only the context that starts the adapter tells. */
public final class PayaraAdapter {
    private static volatile String name = "backstop";

    private PayaraAdapter() { }

    /** Takes Payara's BootstrapContext. */
    public static void starts(Object context) {
        try {
            name = String.valueOf(new ServerObject(context).field("moduleName").value());
        } catch (ReflectiveOperationException | RuntimeException e) {
            Product.PAYARA.warn("known bootstrap context (" + e + ")", Loss.ADAPTER_NAME);
        }
    }

    /** Returns the name by which a pool refers to it. */
    public static String name() {
        return name;
    }

    /** Returns its name, which is application#module, if it is inside an EAR. Empty on other servers. */
    public static Optional<String> nameInEar() {
        return Optional.of(name).filter(known -> known.contains("#"));
    }
}
