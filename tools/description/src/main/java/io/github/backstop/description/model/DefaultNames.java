// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

/** The names of pools and ports for which the file has none. Recovery depends on them, so they must never change. */
public final class DefaultNames {
    private DefaultNames() { }

    /** Replaces the characters that some server does not allow in a resource's name. */
    public static String plain(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "_");
    }

    public static String ofPool(String jndiName) {
        return plain(jndiName) + "_pool";
    }

    /** Returns a JNDI name. */
    public static String ofPort(String name) {
        return "lp/" + plain(name);
    }
}
