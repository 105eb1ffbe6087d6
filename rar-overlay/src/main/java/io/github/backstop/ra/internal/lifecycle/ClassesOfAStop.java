// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.lifecycle;

import io.github.backstop.port.management.LeftPort;
import io.github.backstop.ra.config.DelegateSettings;
import io.github.backstop.ra.internal.log.RepeatedWarnings;
import java.util.List;

/**
 * The classes that an adapter's stop may be the first to use. At a shutdown, GlassFish closes an EAR's class loader
 * before it stops the adapter inside, so they must be loaded by then.
 */
final class ClassesOfAStop {
    private ClassesOfAStop() { }

    /** Loads them with their nested classes. */
    @SuppressWarnings("ReturnValueIgnored")
    static void load() {
        List.of(CoordinatedStop.class, DelegateSettings.class, LeftPort.class, RepeatedWarnings.class)
                .forEach(Class::getNestMembers);
    }
}
