// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

/** The migration spells global JNDI names as WebSphere does, without WildFly's {@code java:} prefixes. */
public final class JndiNames {

    private JndiNames() { }

    public static String plain(String name) {
        return name.replaceFirst("^java:(/|(?=jboss/))", "");
    }

    /** Returns whether the server's configuration defines the name, and not the platform or an application. */
    public static boolean isGlobal(String name) {
        return !name.isEmpty() && !name.matches("java:(comp|module|app|global)/.*");
    }

    public static String inEnvironment(String name) {
        return name.replaceFirst("^java:comp/env/", "");
    }
}
