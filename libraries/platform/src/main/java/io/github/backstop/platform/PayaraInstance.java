// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Optional;
import java.util.Properties;

/** Tells an instance of a Payara domain from the administration server, which is asadmin's default target. */
public final class PayaraInstance {

    private PayaraInstance() { }

    /** Returns empty on the administration server, on Payara Micro and on other products. */
    public static Optional<String> name(Properties system) {
        return Optional.ofNullable(system.getProperty("com.sun.aas.instanceName"))
                .filter(name -> !name.equals("server"));
    }
}
