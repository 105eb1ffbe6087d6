// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

/**
 * The activation properties whose misspelling is refused. Without one of them, a bean would take other consumers'
 * messages, miss its own, or connect with less security. A name that resembles any other property may be another
 * adapter's.
 */
public final class EssentialProperties {
    private EssentialProperties() { }

    public static boolean contains(String name) {
        return name.matches("messageSelector|subscriptionDurability|queueManager|ssl.+");
    }
}
