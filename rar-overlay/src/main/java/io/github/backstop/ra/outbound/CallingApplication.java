// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Names the application whose code runs on this thread. */
final class CallingApplication {
    // weak, so that an application can be undeployed
    private static final Map<ClassLoader, String> NAMES = Collections.synchronizedMap(new WeakHashMap<>());

    private CallingApplication() { }

    static String name() {
        return NAMES.computeIfAbsent(Thread.currentThread().getContextClassLoader(), CallingApplication::lookUp);
    }

    /** Threads that the application has started itself may have no naming context. */
    @SuppressWarnings("BanJNDI") // the name is a constant of the platform
    private static String lookUp(ClassLoader loader) {
        try {
            return String.valueOf(InitialContext.<Object>doLookup("java:app/AppName"));
        } catch (NamingException | RuntimeException e) {
            return loader == null || loader.getName() == null ? String.valueOf(loader) : loader.getName();
        }
    }
}
