// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

/** Servers set an adapter's properties through setters, so the case of the first letter does not matter. */
public final class PropertyNames {

    private PropertyNames() { }

    /** Follows the JavaBeans rule: {@code Destination} becomes {@code destination}, and {@code CCSID} stays. */
    public static String canonical(String name) {
        return name.isEmpty() || (name.length() > 1 && Character.isUpperCase(name.charAt(1))) ? name
                : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
